# shellcheck shell=bash
# Static checks. To be sourced, after tests.sh.

begin_lint() {
    build -q -N verify -Dcorelink.format=all || end "$FAILED" "The format check failed. Nothing else was run."
    begin scripts check_scripts
    begin javascript check_javascript
    begin error-prone check_error_prone
}

# kind_of FILE: prints shell, perl, data or unknown. A script says what it is in its first line, and bin and lib only have scripts.
kind_of() {
    local line=''
    IFS= read -rn 200 line <"$1" || true
    if [[ $line =~ ^#!.*[/\ ](ba|da)?sh( |$) || $line == '# shellcheck shell='* ]]; then
        echo shell
    elif [[ $line == '#!'*perl* || $1 == */needrestart.conf ]]; then
        echo perl
    elif [[ $line == '#!'* || $1 == */src/main/image/* ]]; then
        echo unknown
    elif [[ $1 =~ \.(conf|css|js|json|md|options|pam|png|properties|service|svg|tsv|txt|xhtml|xml|yml)$ ]]; then
        echo data
    elif [[ $1 =~ /(Dockerfile|deb/control|jlink/options|held-programs)$ ]]; then
        echo data
    else
        echo unknown
    fi
}

# Checks every script, and fails for a shipped file that may be one. ShellDocumentsTest checks the completion, which Java generates.
check_scripts() (
    local file scripts=() sourced roots=() code=0
    cd "$ROOT" || exit
    while IFS= read -rd '' file; do
        case $(kind_of "$file"):$file in
            shell:*) scripts+=("$file") ;;
            perl:*) perl -c "$file" || code=1 ;;
            unknown:docker/* | unknown:*/src/main/*)
                echo "$file is shipped, but no check knows its kind. Start a script with #! or '# shellcheck shell=bash', or add the kind to kind_of in lint.sh."
                code=1
                ;;
        esac
    done < <(find corelink verify .ci docker corelink-*/src -type f ! -name '*.java' -print0)
    # A sourced file is checked as a part of the script that has its variables.
    sourced=$(sed -n 's/^ *# shellcheck source=//p' "${scripts[@]}")
    for file in "${scripts[@]}"; do
        if [[ $(head -c 2 "$file") == '#!' ]] || ! grep -qxF "$file" <<<"$sourced"; then roots+=("$file"); fi
    done
    shellcheck --external-sources --check-sourced "${roots[@]}" || code=1
    exit "$code"
)

# ESLint, on all JavaScript files except those in exempt.txt. That list only shrinks.
check_javascript() {
    local config=$ROOT/corelink-webapp/src/test/eslint tool=$ROOT/target/eslint files
    if ! cmp -s "$config/package.json" "$tool/installed"; then
        install -D -m 644 "$config/package.json" "$tool/package.json"
        npm install --loglevel error --engine-strict --include dev --no-audit --no-fund --ignore-scripts --prefix "$tool" \
            || end "$PREREQUISITE_MISSING" "npm can't install ESLint. Check the network."
        cp "$config/package.json" "$tool/installed"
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
