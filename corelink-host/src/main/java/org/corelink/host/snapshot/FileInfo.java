package org.corelink.host.snapshot;

/**
 * What stat(2) says about a path.
 *
 * @param mode with the bits of its type; 0 if there is no such file
 * @param modifiedNanos since 1970
 * @param changedNanos the same for its last change of any kind, such as a rename
 */
record FileInfo(int mode, long size, long modifiedNanos, long changedNanos, long device, long inode) {
    static final FileInfo MISSING = new FileInfo(0, 0, 0, 0, 0, 0);

    private static final int S_IFMT = 0xf000;
    private static final int S_IFDIR = 0x4000;
    private static final int S_IFREG = 0x8000;
    private static final int S_IFLNK = 0xa000;

    /** In seconds since 1970. */
    long modified() {
        return Math.floorDiv(modifiedNanos, 1_000_000_000L);
    }

    boolean isSameFile(FileInfo other) {
        return device == other.device && inode == other.inode;
    }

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
