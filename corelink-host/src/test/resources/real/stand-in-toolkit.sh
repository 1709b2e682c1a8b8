#!/bin/bash
# Lets Docker accept --gpus. The stand-in driver is in the base image, so NVIDIA's hook has nothing to do.
for program in nvidia-container-runtime-hook nvidia-ctk nvidia-container-cli; do
    printf '#!/bin/sh\necho "NVIDIA Container Toolkit version 1.17.0"\n' >"/usr/bin/$program"
done
printf '#!/bin/sh\necho "GPU 0: NVIDIA H100 (UUID: GPU-0)"\n' >/usr/bin/nvidia-smi
chmod +x /usr/bin/nvidia-*
