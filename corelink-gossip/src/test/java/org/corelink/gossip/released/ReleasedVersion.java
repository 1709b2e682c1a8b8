package org.corelink.gossip.released;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/** The classes of a released version. They are other classes than today's, also where the names are the same. */
public final class ReleasedVersion implements AutoCloseable {
    private final Release release;
    private final URLClassLoader loader;

    private ReleasedVersion(Release release, URLClassLoader loader) {
        this.release = release;
        this.loader = loader;
    }

    /** The released versions, the oldest first. */
    public enum Release {
        /** Commit 549b3bb. */
        FIRST("0.02.0", "seal", "wire"),
        /** Commit d66828d3. */
        SECOND("d66828d3", "format", "format"),
        THIRD("ee3a351a", "format", "format"),
        FOURTH("bfe7d449", "format", "format"),
        FIFTH("e696ff59", "format", "format"),
        SIXTH("a50f5de9", "format", "format"),
        SEVENTH("6a7261e4", "format", "format"),
        EIGHTH("7349f959", "format", "format"),
        NINTH("4a5e157f1", "format", "format");

        private final Path program;

        /** Packages of its formats. */
        private final String sealed;

        private final String open;

        Release(String name, String sealed, String open) {
            program = Path.of("src/test/resources/released/gossip-node-" + name + ".jar");
            this.sealed = sealed;
            this.open = open;
        }

        /** One member as a program, with all that it needs. */
        public Path program() {
            return program;
        }
    }

    static ReleasedVersion open(Release release) throws IOException {
        URL[] jar = {release.program.toUri().toURL()};
        return new ReleasedVersion(release, new URLClassLoader(jar, ClassLoader.getPlatformClassLoader()));
    }

    /** Package of the sealed format. */
    String sealed() {
        return release.sealed;
    }

    /** Package of the open format. */
    String open() {
        return release.open;
    }

    /** The names of all classes in a package, nested ones included. */
    List<String> classesIn(String packageName) throws IOException {
        try (JarFile jar = new JarFile(release.program.toFile())) {
            return jar.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.endsWith(".class") && !name.endsWith("-info.class"))
                    .map(name ->
                            name.substring(0, name.length() - ".class".length()).replace('/', '.'))
                    .filter(name -> name.substring(0, name.lastIndexOf('.')).equals(packageName))
                    .sorted()
                    .toList();
        }
    }

    Class<?> load(String name) throws ClassNotFoundException {
        return loader.loadClass(name);
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
