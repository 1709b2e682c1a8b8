package org.corelink.node.gpu;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.node.gpu.source.SysfsPcie;

/** A tree of PCI devices as sysfs shows it: devices inside their bridges, and one folder of symbolic links to them. */
public final class FakeSysfs {
    private final Path root;
    private final Path links;

    /** An empty tree in a folder. */
    public FakeSysfs(Path root) throws IOException {
        this.root = Files.createDirectories(root.resolve("devices/pci0000:00"));
        this.links = Files.createDirectories(root.resolve("bus/pci/devices"));
    }

    /** The folder to give to {@link SysfsPcie}. */
    public Path devices() {
        return links;
    }

    /** Gives a device, which exists already, to a driver. */
    public FakeSysfs bind(String name, String driver) throws IOException {
        Path device = links.resolve(name).toRealPath();
        Path folder = Files.createDirectories(links.resolveSibling("drivers").resolve(driver));
        Files.createSymbolicLink(folder.resolve(name), device);
        Files.createSymbolicLink(device.resolve("driver"), folder);
        return this;
    }

    /** Takes a device away from its driver. */
    public FakeSysfs unbind(String name) throws IOException {
        Path link = links.resolve(name).resolve("driver");
        Files.delete(Files.readSymbolicLink(link).resolve(name));
        Files.delete(link);
        return this;
    }

    /** Sets the vendor and the class of a device, which exists already. */
    public FakeSysfs device(String name, String vendor, String deviceClass) throws IOException {
        Files.writeString(links.resolve(name).resolve("vendor"), vendor + "\n");
        Files.writeString(links.resolve(name).resolve("class"), deviceClass + "\n");
        return this;
    }

    /** Adds a device below a bridge, given as {@code "0000:00:01.0/0000:01:00.0"}; the bridges exist already. */
    public FakeSysfs add(String path, String speed, String width) throws IOException {
        Path device = Files.createDirectories(root.resolve(path));
        Files.writeString(device.resolve("max_link_speed"), speed + "\n");
        Files.writeString(device.resolve("max_link_width"), width + "\n");
        Files.createSymbolicLink(links.resolve(device.getFileName()), device);
        return this;
    }
}
