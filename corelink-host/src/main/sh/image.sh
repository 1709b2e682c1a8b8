# shellcheck shell=bash
# Makes the container images of a release from its archives, without Docker and without root. Sourced by release.sh.
#
# An image has three layers: unpacked packages of Debian, the Java runtime, and CoreLink. No script of a package runs, so the
# result does not depend on the time or the processor of this host.
# It takes Debian's newest packages, which apt verifies, and lists their versions in /var/lib/dpkg/status.d.
#
# CORELINK_DEBIAN_MIRROR replaces the servers of Debian. To repeat the images of a release, set it to a snapshot of that day.

readonly IMAGE_SUITE=trixie
# What the scripts in docker/, --backup, PAM and Java need. apt adds their libraries.
readonly IMAGE_PACKAGES=base-files,bash,coreutils,dash,gzip,libc-bin,libpam-modules,libstdc++6,sed,tar,util-linux,zlib1g
readonly OCI=application/vnd.oci.image

# debian_architecture ARCHITECTURE: prints its name in Debian and in images.
debian_architecture() {
    [[ $1 == x64 ]] && echo amd64 || echo arm64
}

# download_image_packages DIRECTORY: sets PACKAGES to it. It gets a subdirectory for each architecture.
download_image_packages() {
    local architecture
    PACKAGES=$1
    need_command mmdebstrap mmdebstrap
    [[ -e /usr/share/keyrings/debian-archive-keyring.gpg ]] || install_packages "The key of Debian" debian-archive-keyring
    say "downloading the packages of the image"
    for architecture in amd64 arm64; do
        mkdir -p "$PACKAGES/$architecture"
        mmdebstrap --quiet --mode=chrootless --variant=extract --skip=check/qemu --architectures="$architecture" \
            --include="$IMAGE_PACKAGES" --extract-hook="cp \"\$1\"/var/cache/apt/archives/*.deb ${PACKAGES@Q}/$architecture" \
            "$IMAGE_SUITE" /dev/null ${CORELINK_DEBIAN_MIRROR:+"$CORELINK_DEBIAN_MIRROR"} || end "$PREREQUISITE_MISSING" \
            "The packages of the image cannot be downloaded. Check the network, and run it again."
    done
}

# images SOURCES FOLDER VERSION: writes to FOLDER/release a file for "docker load" for each architecture, and an OCI layout with all.
images() {
    local layout=$2/oci name=$2/release/corelink-$3-image tag=${3/+/-} architecture manifests=() index
    mkdir -p "$layout/blobs/sha256"
    for architecture in "${ARCHITECTURES[@]}"; do
        image "$1" "$2" "$3" "$architecture"
        manifests+=("$(blob "$layout" "$2/manifest" manifest.v1+json "\"platform\":{$(platform "$architecture")}")")
        cp -r "$2/docker/blobs" "$layout"
        pack_image "$2/docker" "$name-$architecture.tar"
    done
    image_index "${manifests[@]}" >"$2/index"
    index=$(blob "$layout" "$2/index" index.v1+json "\"annotations\":{\"org.opencontainers.image.ref.name\":\"$tag\"}")
    image_index "$index" >"$layout/index.json"
    printf '{"imageLayoutVersion":"1.0.0"}' >"$layout/oci-layout"
    pack_image "$layout" "$name-oci.tar"
}

# image SOURCES FOLDER VERSION ARCHITECTURE: writes the content of the file for Docker to FOLDER/docker, and FOLDER/manifest.
image() {
    local tree=$2/layers docker=$2/docker layer layers=() contents=() paths=() config
    rm -rf "$tree" "$docker"
    mkdir -p "$docker/blobs/sha256"
    base_layer "$1" "$tree/base" "$(debian_architecture "$4")"
    application_layers "$2/release/corelink-$3-linux-$4.tar.gz" "$tree"
    for layer in base runtime application; do
        pack_folder "$tree/$layer" >"$tree/layer"
        contents+=("\"sha256:$(hash_of "$tree/layer")\"")
        gzip -9 --no-name <"$tree/layer" >"$tree/layer.gz"
        layers+=("$(blob "$docker" "$tree/layer.gz" layer.v1.tar+gzip)")
        paths+=("\"blobs/sha256/$(hash_of "$tree/layer.gz")\"")
    done
    image_config "$1/docker/Dockerfile" "$3" "$4" "$(commas "${contents[@]}")" >"$tree/config"
    config=$(blob "$docker" "$tree/config" config.v1+json)
    printf '{"schemaVersion":2,"mediaType":"%s","config":%s,"layers":[%s]}' \
        "$OCI.manifest.v1+json" "$config" "$(commas "${layers[@]}")" >"$2/manifest"
    printf '[{"Config":"blobs/sha256/%s","RepoTags":["corelink:%s"],"Layers":[%s]}]' \
        "$(hash_of "$tree/config")" "${3/+/-}" "$(commas "${paths[@]}")" >"$docker/manifest.json"
}

# base_layer SOURCES FOLDER DEBIAN-ARCHITECTURE: scanners for vulnerabilities find the packages in status.d.
base_layer() {
    local status=$2/var/lib/dpkg/status.d file
    mkdir -p "$status"
    while read -r file; do
        dpkg-deb --fsys-tarfile "$file" | tar -C "$2" --extract --same-permissions --no-same-owner --keep-directory-symlink
        dpkg-deb --field "$file" >"$status/$(dpkg-deb --field "$file" Package)"
    done < <(printf '%s\n' "$PACKAGES/$3"/*.deb | LC_ALL=C sort)
    rm -rf "$2"/usr/share/{info,locale,man}
    find "$2/usr/share/doc" -type f -not -name copyright -delete
    "$1/docker/prepare" "$2"
}

# application_layers ARCHIVE FOLDER: the runtime changes less often, so hosts can keep its layer.
application_layers() {
    local home=$2/application/opt/corelink
    mkdir -p "$home" "$2/runtime/opt/corelink"
    tar -C "$home" -xzf "$1" --strip-components=1 --same-permissions
    mv "$home/runtime" "$2/runtime/opt/corelink"
    find "$home/docker" -type f -executable -exec cp -t "$home" {} +
}

# image_config DOCKERFILE VERSION ARCHITECTURE LAYERS: the label "release" makes --start use the image; see ImageBuild.
image_config() {
    local variables second=000000000
    mapfile -t variables < <(sed -n '/^ENV /,/[^\\]$/s/^\(ENV\)\? *\([^ ]*\).*/"\2"/p' "$1")
    printf '{%s,"created":"%s","rootfs":{"type":"layers","diff_ids":[%s]},"config":{' \
        "$(platform "$3")" "$(date --utc --date="@$SOURCE_DATE_EPOCH" +%FT%TZ)" "$4"
    printf '"Env":[%s],' "$(commas '"PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"' "${variables[@]}")"
    printf '"Entrypoint":["/opt/corelink/entrypoint"],"Healthcheck":{"Test":["CMD","/opt/corelink/healthcheck"],'
    printf '"Interval":30%s,"Timeout":5%s,"StartPeriod":60%s,"Retries":3},' "$second" "$second" "$second"
    printf '"Labels":{"org.corelink.content":"release","org.opencontainers.image.version":"%s"}}}' "$2"
}

# image_index DESCRIPTOR...
image_index() {
    printf '{"schemaVersion":2,"mediaType":"%s","manifests":[%s]}' "$OCI.index.v1+json" "$(commas "$@")"
}

platform() {
    printf '"architecture":"%s","os":"linux"' "$(debian_architecture "$1")"
}

# blob LAYOUT FILE TYPE [FIELD]: stores a file under its hash, and prints its descriptor.
blob() {
    local hash
    hash=$(hash_of "$2")
    cp "$2" "$1/blobs/sha256/$hash"
    printf '{"mediaType":"%s","digest":"sha256:%s","size":%d%s}' "$OCI.$3" "$hash" "$(stat -c %s "$2")" "${4:+,$4}"
}

hash_of() {
    sha256sum <"$1" | cut -d ' ' -f 1
}

commas() {
    local IFS=,
    echo "$*"
}

# pack_image FOLDER FILE: the file, and its SHA-256 beside it.
pack_image() {
    pack_folder "$1" >"$2"
    write_hash "$2"
}

# pack_folder FOLDER: prints an archive of its content. No program in it can change its user or group.
pack_folder() {
    find "$1" -mindepth 1 -maxdepth 1 -printf '%P\0' | LC_ALL=C sort -z | reproducible_tar -C "$1" --mode=ug-s --null --files-from=-
}
