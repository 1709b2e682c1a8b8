package org.corelink.host.snapshot;

/**
 * What stat(2) says about a path.
 *
 * @param mode with the bits of its type; 0 if there is no such file
 * @param modified in seconds since 1970
 */
record FileInfo(int mode, long size, long modified, long device, long inode) {
    static final FileInfo MISSING = new FileInfo(0, 0, 0, 0, 0);

    private static final int S_IFMT = 0xf000;
    private static final int S_IFDIR = 0x4000;
    private static final int S_IFREG = 0x8000;
    private static final int S_IFLNK = 0xa000;

    boolean exists() {
        return mode != 0;
    }

    boolean isDirectory() {
        return (mode & S_IFMT) == S_IFDIR;
    }

    boolean isFile() {
        return (mode & S_IFMT) == S_IFREG;
    }

    boolean isLink() {
        return (mode & S_IFMT) == S_IFLNK;
    }
}
