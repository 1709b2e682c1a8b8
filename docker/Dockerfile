# CoreLink in a container. Built by `corelink --build` from the folder that CoreLink is installed to; needs no network
# beyond the base image. The images of a release have the same files and variables: see image.sh.
ARG BASE_IMAGE=ubuntu:24.04
FROM ${BASE_IMAGE}

COPY runtime /opt/corelink/runtime
COPY war /opt/corelink/war
COPY lib /opt/corelink/lib
COPY bin /opt/corelink/bin
COPY docker/entrypoint docker/serve docker/pam-process docker/healthcheck docker/api-token docker/time-zone docker/prepare /opt/corelink/

RUN /opt/corelink/prepare /

# The driver's library and nvidia-smi, nothing for computing.
# CoreLink needs no CUDA, so every driver is sufficient, whatever the base image requires.
# The home folders of the host's accounts do not exist here.
ENV NVIDIA_DRIVER_CAPABILITIES=utility \
    NVIDIA_DISABLE_REQUIRE=1 \
    HOME=/tmp \
    CORELINK_WEBAPP=/opt/corelink/war \
    CORELINK_CERTIFICATE=/certificates/current/node.crt \
    CORELINK_PRIVATE_KEY=/certificates/current/node.key \
    CORELINK_CA=/certificates/current/ca.crt \
    CORELINK_GOSSIP_KEYS=/certificates/gossip-keys \
    CORELINK_DATA=/data/node \
    CORELINK_PAM_SERVICE=corelink \
    CORELINK_PAM_SOCKET=/run/corelink/socket

HEALTHCHECK --interval=30s --timeout=5s --start-period=60s --retries=3 CMD ["/opt/corelink/healthcheck"]
ENTRYPOINT ["/opt/corelink/entrypoint"]
