# shellcheck shell=bash
# Static checks. To be sourced, after tests.sh.

readonly ESLINT_PACKAGES=(eslint@9.39.5 @eslint/js@9.39.5 globals@17.15.1)

begin_lint() {
    build -q -N verify -Dcorelink.format=all || end "$FAILED" "The format check failed. Nothing else was run."
    begin scripts check_scripts
    begin javascript check_javascript
    begin error-prone check_error_prone
}

check_scripts() {
    local scripts
    mapfile -t scripts < <(cd "$ROOT" && grep -rlE '^#!/bin/(ba)?sh|^#!/usr/bin/env bash' corelink verify .ci docker corelink-*/src)
    (cd "$ROOT" && shellcheck --external-sources --check-sourced "${scripts[@]}")
}

# ESLint, on all JavaScript files except those in exempt.txt. That list only shrinks.
check_javascript() {
    local config=$ROOT/corelink-webapp/src/test/eslint tool=$ROOT/target/eslint files
    if [[ $(cat "$tool/installed" 2>/dev/null) != "${ESLINT_PACKAGES[*]}" ]]; then
        npm install --silent --no-audit --no-fund --ignore-scripts --prefix "$tool" "${ESLINT_PACKAGES[@]}" \
            || end "$PREREQUISITE_MISSING" "npm can't download ESLint. Check the network."
        echo "${ESLINT_PACKAGES[*]}" >"$tool/installed"
    fi
    # Node.js looks for the imported packages beside the configuration.
    cp "$config/eslint.config.mjs" "$tool"
    mapfile -t files < <(cd "$ROOT" && find src corelink-*/src -name '*.js' -o -name '*.[cm]js' | grep -vxFf "$config/exempt.txt")
    (cd "$ROOT" && "$tool/node_modules/.bin/eslint" --config "$tool/eslint.config.mjs" --max-warnings 0 "${files[@]}")
}

check_error_prone() {
    # With -q, Maven would hide the warnings that fail the build.
    build -Perrorprone test-compile -Dexec.skip -Djandex.skip | sed '/^\[INFO\]/d'
}

# Newer patch releases of libraries and plug-ins: they may correct a vulnerability.
list_patches() {
    local updates
    if ! updates=$(build versions:display-property-updates -DallowMinorUpdates=false); then
        say "the registry does not tell which libraries have newer patch releases"
        return
    fi
    updates=$(sed -nE 's/^\[INFO\] +\$\{(.*)\.version\} \.+ (.* -> .*)/\1 \2/p' <<<"$updates")
    say "libraries with newer patch releases: ${updates:-none}"
}
