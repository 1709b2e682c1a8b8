package org.corelink.server.tomcat;

import java.beans.PropertyChangeListener;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Set;
import org.apache.catalina.Context;
import org.apache.catalina.Loader;

/**
 * Gives the application the class loader of the server. With a single flat class path, classes are found once and the
 * JVM's class cache covers all of them. Nothing is reloaded.
 */
public final class ClassPathLoader implements Loader {
    private final ClassLoader classes = new UnsearchedClassPath(ClassPathLoader.class.getClassLoader());
    private Context context;

    @Override
    public ClassLoader getClassLoader() {
        return classes;
    }

    @Override
    public Context getContext() {
        return context;
    }

    @Override
    public void setContext(Context context) {
        this.context = context;
    }

    @Override
    public boolean getDelegate() {
        return true;
    }

    @Override
    public void setDelegate(boolean delegate) {
        throw new UnsupportedOperationException("there is a single class path");
    }

    @Override
    public boolean modified() {
        return false;
    }

    @Override
    public void backgroundProcess() {
        // Nothing to watch.
    }

    @Override
    public void addPropertyChangeListener(PropertyChangeListener listener) {
        // No property ever changes.
    }

    @Override
    public void removePropertyChangeListener(PropertyChangeListener listener) {
        // None was kept.
    }

    /**
     * Hides the list of jars, and how they configure Faces. Mojarra would search all of them for tag libraries, parse two
     * libraries of PrimeFaces of 1 MB each, and load its 300 components and renderers. Pages use a few, which
     * {@code WEB-INF/primefaces.taglib.xml} and {@code WEB-INF/faces-config.xml} declare.
     */
    static final class UnsearchedClassPath extends ClassLoader {
        private static final Set<String> HIDDEN =
                Set.of("META-INF/", "META-INF/MANIFEST.MF", "META-INF/faces-config.xml");

        UnsearchedClassPath(ClassLoader parent) {
            super("console", parent);
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            return HIDDEN.contains(name) ? Collections.emptyEnumeration() : super.getResources(name);
        }
    }
}
