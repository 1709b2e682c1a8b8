package org.corelink.node.syscall;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;

/** A folder on a file system that never answers, like NFS without its server: FUSE without a program. Needs root. */
public final class HungFolder implements AutoCloseable {
    private static final Path DEVICE = Path.of("/dev/fuse");
    private static final int READ_AND_WRITE = 2;

    /** {@code MNT_DETACH} */
    private static final int DETACH = 2;

    private static final MethodHandle OPEN = LibC.function(
            "open", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT));

    private static final MethodHandle MOUNT = LibC.function(
            "mount",
            FunctionDescriptor.of(
                    ValueLayout.JAVA_INT,
                    ValueLayout.ADDRESS,
                    ValueLayout.ADDRESS,
                    ValueLayout.ADDRESS,
                    ValueLayout.JAVA_LONG,
                    ValueLayout.ADDRESS));

    private static final MethodHandle UNMOUNT = LibC.function(
            "umount2", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT));

    private final Path folder;
    private final int device;

    private HungFolder(Path folder, int device) {
        this.folder = folder;
        this.device = device;
    }

    /** Whether the kernel has FUSE, and this process may use it. */
    public static boolean isPossible() {
        return Files.isWritable(DEVICE);
    }

    /** Mounts it on an empty folder. */
    public static HungFolder on(Path folder) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            int device = (int) OPEN.invokeExact(arena.allocateFrom(DEVICE.toString()), READ_AND_WRITE);
            MemorySegment type = arena.allocateFrom("fuse");
            MemorySegment options =
                    arena.allocateFrom("fd=" + device + ",rootmode=40000,user_id=0,group_id=0,allow_other");
            int result = (int) MOUNT.invokeExact(type, arena.allocateFrom(folder.toString()), type, 0L, options);
            if (device < 0 || result != 0) {
                throw new IOException("a file system of FUSE cannot be mounted");
            }
            return new HungFolder(folder, device);
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError("functions of the C library throw nothing", e);
        }
    }

    /** A folder in it. */
    public Path home() {
        return folder.resolve("home");
    }

    /** All calls that wait for it fail. */
    @Override
    public void close() {
        try (Arena arena = Arena.ofConfined()) {
            int _ = (int) LibC.CLOSE.invokeExact(device);
            int _ = (int) UNMOUNT.invokeExact(arena.allocateFrom(folder.toString()), DETACH);
        } catch (Throwable e) {
            throw new AssertionError("functions of the C library throw nothing", e);
        }
    }
}
