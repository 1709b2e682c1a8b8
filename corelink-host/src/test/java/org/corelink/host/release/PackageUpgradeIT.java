package org.corelink.host.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Upgrades and removals of the Debian package that fail at each step (Debian Policy 6.6). The packages have the real scripts, and a
 * small program in place of CoreLink. Needs root.
 */
@NeedsRoot
class PackageUpgradeIT {
    private static final Path SOURCES = Path.of(System.getProperty("corelink.sources"));

    /** Packages of former versions, of this version, and newer ones that are too large or have a first script that fails. */
    private static final String BUILD = """
        source corelink-host/src/main/sh/prerequisites.sh
        source corelink-host/src/main/sh/release.sh
        export SOURCE_DATE_EPOCH=1700000000
        program() { printf '#!/bin/sh\\n%s\\n' "$2" >"$1"; chmod 755 "$1"; }
        tree() { # FOLDER VERSION
            mkdir -p "$1"/{bin,lib,runtime/lib,share/man/man1,share/bash-completion/completions,share/systemd}
            program "$1/bin/corelink" "[ \\"\\$1\\" != --backup ] || exec cp /var/lib/corelink/nodes/key \\"\\$2\\"; echo corelink $2"
            program "$1/lib/rehearse" 'echo prepared >"${0%/lib/rehearse}/runtime/lib/corelink.aot"'
            touch "$1/share/man/man1/corelink.1" "$1/share/bash-completion/completions/corelink"
            cp corelink-host/src/main/release/{*.service,*.pam,*.conf} "$1/share/systemd"
        }
        present() { # VERSION
            local folder=$work/$1
            tree "$folder/corelink-$1" "$1"
            [[ $1 != 3 ]] || head -c 100000000 /dev/zero >"$folder/corelink-$1/large"
            mkdir "$folder/release"
            pack "$folder/corelink-$1" "$folder/release/corelink-$1-linux-x64.tar.gz"
            debian_package . "$folder" "$1" "$1" x64
            mv "$folder/release/corelink_$1_amd64.deb" "$work/$1.deb"
        }
        former() { # COMMIT
            local link
            tree "$work/$1/opt/corelink" 1
            mkdir "$work/$1/DEBIAN"
            # The scripts of older packages create the links.
            grep -q 'ln -s.* /usr/bin/' corelink-host/src/test/resources/former-packages/"$1"/postinst \\
                || for link in bin/corelink share/man/man1/corelink.1 share/bash-completion/completions/corelink; do
                    mkdir -p "$work/$1/usr/${link%/*}"
                    ln -s "/opt/corelink/$link" "$work/$1/usr/$link"
                done
            install -m 755 corelink-host/src/test/resources/former-packages/"$1"/* "$work/$1/DEBIAN"
            sed 's/@version@/1/; s/@size@/1/; s/@architecture@/amd64/' corelink-host/src/main/release/deb/control >"$work/$1/DEBIAN/control"
            dpkg-deb -Zgzip --build "$work/$1" "$work/$1.deb"
        }
        work=$1
        for version in 1 2 3; do present "$version"; done
        former 549b3bb
        former d66828d3
        former ee3a351a
        former bfe7d449
        former e696ff59
        former a50f5de9
        former 6a7261e4
        former 7349f959
        former 4a5e157f1
        program "$work/2/deb/DEBIAN/preinst" 'exit 1'
        dpkg-deb -Zgzip --build "$work/2/deb" "$work/preinst.deb"
        sed -i 's/^Package: .*/Package: other\\nBreaks: corelink/' "$work/2/deb/DEBIAN/control"
        rm -r "$work/2/deb/opt" "$work"/2/deb/{usr,etc} "$work"/2/deb/DEBIAN/{prerm,postrm,postinst}
        dpkg-deb -Zgzip --build "$work/2/deb" "$work/other.deb"
        """;

    /** What works after each step: the program, its man page, its service, its state for dpkg. */
    private static final String STATE = """
        state() {
            corelink
            for file in /usr/share/man/man1/corelink.1 /usr/share/bash-completion/completions/corelink; do
                [ -e $file ] || echo "$file is missing"
            done
            dpkg-query --show --showformat '${Version} ${Status}\\n' corelink
        }
        info=/var/lib/dpkg/info/corelink
        """;

    @TempDir
    private static Path packages;

    @BeforeAll
    static void build() throws Exception {
        ProcessBuilder build =
                new ProcessBuilder("bash", "-euo", "pipefail", "-c", BUILD, "build", packages.toString());
        assertThat(Shell.run(build.directory(SOURCES.toFile()))).endsWith("\n0");
    }

    /** In the order of dpkg: before and after the new files are unpacked. */
    @ParameterizedTest
    @CsvSource({
        "549b3bb, preinst, returned error exit status 1",
        "549b3bb, 3, No space left on device",
        "d66828d3, preinst, returned error exit status 1",
        "d66828d3, 3, No space left on device",
        "ee3a351a, preinst, returned error exit status 1",
        "ee3a351a, 3, No space left on device",
        "bfe7d449, preinst, returned error exit status 1",
        "bfe7d449, 3, No space left on device",
        "e696ff59, preinst, returned error exit status 1",
        "e696ff59, 3, No space left on device",
        "a50f5de9, preinst, returned error exit status 1",
        "a50f5de9, 3, No space left on device",
        "6a7261e4, preinst, returned error exit status 1",
        "6a7261e4, 3, No space left on device",
        "7349f959, preinst, returned error exit status 1",
        "7349f959, 3, No space left on device",
        "4a5e157f1, preinst, returned error exit status 1",
        "4a5e157f1, 3, No space left on device",
        "1, preinst, returned error exit status 1",
        "1, 3, No space left on device"
    })
    void failedUpgradeLeavesTheFormerVersion(String former, String next, String reason) throws Exception {
        assertThat(onHost("80m", """
            dpkg --install /mnt/%s.deb >/dev/null 2>&1
            state
            dpkg --install /mnt/%s.deb 2>&1 | grep -o '%s' | head -n 1
            state
            dpkg --install /mnt/2.deb >/dev/null 2>&1
            state
            """.formatted(former, next, reason)))
                .containsExactly(
                        "corelink 1",
                        "1 install ok installed",
                        reason,
                        "corelink 1",
                        "1 install ok installed",
                        "corelink 2",
                        "2 install ok installed",
                        "0");
    }

    /** dpkg then asks the script of the new version, which has no objection. */
    @ParameterizedTest
    @ValueSource(strings = {"prerm", "postrm"})
    void upgradeSucceedsWhereAScriptOfTheFormerVersionFails(String script) throws Exception {
        assertThat(onHost("80m", """
            dpkg --install /mnt/d66828d3.deb >/dev/null 2>&1
            printf '#!/bin/sh\\nexit 1\\n' >$info.%s
            dpkg --install /mnt/2.deb >/dev/null 2>&1
            state
            """.formatted(script))).containsExactly("corelink 2", "2 install ok installed", "0");
    }

    @Test
    void failedRemovalLeavesThePresentVersion() throws Exception {
        assertThat(onHost("80m", """
            dpkg --install /mnt/1.deb >/dev/null 2>&1
            sed -i '$a exit 1' $info.prerm
            dpkg --remove corelink >/dev/null 2>&1
            state
            cat /opt/corelink/runtime/lib/corelink.aot
            """)).containsExactly("corelink 1", "1 deinstall ok installed", "prepared", "0");
    }

    @Test
    void failedInstallationOfAnotherPackageLeavesThePresentVersion() throws Exception {
        assertThat(onHost("80m", """
            dpkg --install /mnt/1.deb >/dev/null 2>&1
            dpkg --auto-deconfigure --install /mnt/other.deb 2>&1 | grep -o 'De-configuring corelink'
            state
            """))
                .containsExactly("De-configuring corelink", "corelink 1", "1 install ok installed", "0");
    }

    @Test
    void dataIsSavedBeforeAnUpgradeAndThreeFilesAreKept() throws Exception {
        assertThat(onHost("2g", """
            dpkg --install /mnt/1.deb >/dev/null 2>&1
            mkdir -p /var/lib/corelink/nodes
            for number in 1 2 3 4 5; do
                echo $number >/var/lib/corelink/nodes/key
                dpkg --install /mnt/2.deb 2>&1 | grep -c 'Backed up the data from version .* to /var/backups/corelink/'
                # The names have seconds.
                sleep 1.1
            done
            cat /var/backups/corelink/*
            stat -c %a /var/backups/corelink
            """)).containsExactly("1", "1", "1", "1", "1", "3", "4", "5", "700", "0");
    }

    @Test
    void fullDiskIsReportedAndDoesNotStopTheUpgrade() throws Exception {
        assertThat(onHost("80m", """
            dpkg --install /mnt/1.deb >/dev/null 2>&1
            mkdir -p /var/lib/corelink/nodes
            dpkg --install /mnt/2.deb 2>&1 | grep -o 'before this upgrade because /var/backups is low on space'
            state
            ls /var/backups/corelink 2>/dev/null
            """))
                .containsExactly(
                        "before this upgrade because /var/backups is low on space",
                        "corelink 2",
                        "2 install ok installed",
                        "2");
    }

    /** The key of a CA is never deleted silently. */
    @Test
    void purgeNamesWhatRemains() throws Exception {
        assertThat(onHost("80m", """
            dpkg --install /mnt/1.deb >/dev/null 2>&1
            mkdir -p /var/lib/corelink/ca /var/backups/corelink
            echo key >/var/lib/corelink/ca/ca.key
            touch /etc/corelink.conf
            dpkg --purge corelink 2>&1 | grep -o 'rm -r .*'
            cat /var/lib/corelink/ca/ca.key
            find /opt/corelink /usr/bin/corelink /usr/lib/systemd/system/corelink.service /var/backups/corelink 2>/dev/null
            rm -r /var/lib/corelink /etc/corelink.conf
            dpkg --install /mnt/1.deb >/dev/null 2>&1
            dpkg --purge corelink 2>&1 | grep 'rm -r'
            """)).containsExactly("rm -r /var/lib/corelink /etc/corelink.conf", "key", "1");
    }

    /** The output of the script on a host with this much free space, and its exit code. */
    private static List<String> onHost(String space, String script) throws Exception {
        return Shell.run(
                        SOURCES.resolve("corelink-host/src/test/sh/copied-host").toString(),
                        packages.toString(),
                        space,
                        STATE + script)
                .lines()
                .toList();
    }
}
