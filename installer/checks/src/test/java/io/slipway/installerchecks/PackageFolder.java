package io.slipway.installerchecks;

import io.slipway.testing.Commands;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Debian packages for hosts, which cannot reach a mirror: a folder that is the only source of their package manager. */
final class PackageFolder {
    private static final String DOWNLOAD = """
        set -e
        cd "$1"
        cat >status
        mkdir -p debs/partial
        apt-get -qq -y --download-only -o Debug::NoLocking=1 -o APT::Sandbox::User=root -o Dir::State::status="$PWD/status" \\
          -o Dir::Cache="$PWD" -o Dir::Cache::archives="$PWD/debs" --no-install-recommends install $2
        cd debs
        number=0
        for file in *.deb; do
          number=$((number + 1))
          mv "$file" $number.deb
          dpkg-deb --field $number.deb
          printf 'Filename: %s\\nSize: %s\\nSHA256: %s\\n\\n' $number.deb "$(stat -c %s $number.deb)" "$(sha256sum <$number.deb | cut -c-64)"
        done >Packages
        """;

    private final Path folder;

    private PackageFolder(Path folder) {
        this.folder = folder;
    }

    /** Downloads packages, and those that they need on a host like {@code model}. */
    static PackageFolder download(Path folder, TestHost model, String packages) {
        List<String> command = List.of("sh", "-c", DOWNLOAD, "sh", folder.toString(), packages);
        Commands.attempt(command, model.root("cat /var/lib/dpkg/status"), Map.of())
                .orFail();
        return new PackageFolder(folder.resolve("debs"));
    }

    /** Makes this the source of a host's packages, without installing any. */
    void offerTo(TestHost host) {
        host.copy(folder, "/srv/packages");
        host.root("echo 'deb [trusted=yes] file:/srv/packages ./' >/etc/apt/sources.list");
    }

    /** Installs packages on a host to which they are offered. */
    static void install(TestHost host, String packages) {
        host.root("apt-get -qq update && DEBIAN_FRONTEND=noninteractive apt-get -qq -y install " + packages);
    }
}
