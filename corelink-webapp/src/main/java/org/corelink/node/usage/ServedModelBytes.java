package org.corelink.node.usage;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.corelink.node.Section;
import org.corelink.node.usage.ServedModel.Access;
import org.corelink.node.usage.ServedModel.Engine;
import org.corelink.node.usage.ServedModel.Placement;
import org.corelink.node.usage.ServedModel.Reach;
import org.corelink.node.usage.ServedModel.Use;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Served models as bytes. Each model has its length before it, so that newer versions can append values. Numbers are -1 if they are
 * unknown.
 */
final class ServedModelBytes {
    private static final int MAX_NAME_BYTES = 60;
    private static final int MAX_MODEL_BYTES = 256;
    private static final int MAX_GPUS = 16;

    private static final int TLS = 1;
    private static final int ASLEEP = 2;
    private static final int KEY = 4;
    private static final int NO_KEY = 8;

    private ServedModelBytes() {}

    static byte[] write(List<ServedModel> models) {
        ByteBuffer out = ByteBuffer.allocate(Section.MAX_BYTES);
        int room = Math.min(MAX_MODEL_BYTES, Section.MAX_BYTES / Math.clamp(models.size(), 1, ServedModel.MOST));
        models.stream().limit(ServedModel.MOST).forEach(model -> {
            int start = out.position();
            out.put((byte) 0);
            write(model, out, start + room);
            out.put(start, (byte) (out.position() - start - 1));
        });
        return Arrays.copyOf(out.array(), out.position());
    }

    /** The values after the first worker are left out if they have no room before this end. */
    private static void write(ServedModel model, ByteBuffer out, int end) {
        byte[] name = bytes(model.name());
        Access access = model.access();
        Use use = model.use();
        Boolean needsKey = access.needsKey();
        out.put((byte) name.length).put(name);
        out.put(place(Engine.values(), model.engine()));
        out.put(place(Reach.values(), access.reach()));
        out.put((byte) ((access.isTls() ? TLS : 0)
                | (use.isAsleep() ? ASLEEP : 0)
                | (needsKey == null ? 0 : needsKey ? KEY : NO_KEY)));
        out.putShort((short) access.port());
        List<Integer> gpus = model.placement().gpus().stream().limit(MAX_GPUS).toList();
        out.put((byte) gpus.size());
        gpus.forEach(gpu -> out.putShort(gpu.shortValue()));
        out.putShort((short) known(use.running(), Short.MAX_VALUE));
        out.putShort((short) known(use.waiting(), Short.MAX_VALUE));
        out.put((byte) known(model.placement().cpuPercent(), 100));
        out.putInt(known(use.tokensPerSecond(), Integer.MAX_VALUE));
        out.putInt(known(use.quietMinutes(), Integer.MAX_VALUE));
        out.putInt(known(model.placement().memoryMiB(), Integer.MAX_VALUE));
        out.putInt((int) model.placement().server());
        List<Long> workers = model.placement().workers();
        out.putInt(workers.getFirst().intValue());
        int room = end - out.position() - Integer.BYTES - 1;
        if (room >= 0) {
            List<Long> others =
                    workers.stream().skip(1).limit(room / Integer.BYTES).toList();
            out.putInt(known(use.wattHours(), Integer.MAX_VALUE)).put((byte) others.size());
            others.forEach(pid -> out.putInt(pid.intValue()));
        }
    }

    /** The beginning of a name that has room, in UTF-8. */
    private static byte[] bytes(String name) {
        String text = PrintableText.clean(name, MAX_NAME_BYTES);
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return bytes.length <= MAX_NAME_BYTES ? bytes : bytes(PrintableText.cut(text, text.length() - 1));
    }

    private static int known(@Nullable Integer number, int highest) {
        return number == null ? -1 : Math.clamp(number, 0, highest);
    }

    private static <E> byte place(E[] all, E constant) {
        return (byte) Arrays.asList(all).indexOf(constant);
    }

    static List<ServedModel> read(byte[] bytes) {
        List<ServedModel> models = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        while (in.hasRemaining() && models.size() < ServedModel.MOST) {
            int length = Byte.toUnsignedInt(in.get());
            models.add(read(in.slice(in.position(), length)));
            in.position(in.position() + length);
        }
        return models;
    }

    private static ServedModel read(ByteBuffer in) {
        byte[] name = new byte[Byte.toUnsignedInt(in.get())];
        in.get(name);
        Engine engine = constant(Engine.values(), in.get());
        Reach reach = constant(Reach.values(), in.get());
        int flags = in.get();
        Boolean needsKey = (flags & (KEY | NO_KEY)) == 0 ? null : (Boolean) ((flags & KEY) != 0);
        Access access = new Access(reach, Short.toUnsignedInt(in.getShort()), (flags & TLS) != 0, needsKey);
        List<Integer> gpus = new ArrayList<>();
        for (int left = in.get(); left > 0; left--) {
            gpus.add(Short.toUnsignedInt(in.getShort()));
        }
        Integer running = number(in.getShort());
        Integer waiting = number(in.getShort());
        Integer cpuPercent = number(in.get());
        Integer tokens = number(in.getInt());
        Integer quiet = number(in.getInt());
        Integer memory = number(in.getInt());
        long server = Integer.toUnsignedLong(in.getInt());
        List<Long> workers = new ArrayList<>(List.of(Integer.toUnsignedLong(in.getInt())));
        Integer energy = in.hasRemaining() ? number(in.getInt()) : null;
        Use use = new Use((flags & ASLEEP) != 0, running, waiting, tokens, quiet, energy);
        for (int left = in.hasRemaining() ? in.get() : 0; left > 0; left--) {
            workers.add(Integer.toUnsignedLong(in.getInt()));
        }
        Placement placement = new Placement(gpus, memory, cpuPercent, server, workers);
        String text = PrintableText.clean(new String(name, StandardCharsets.UTF_8), MAX_NAME_BYTES);
        return new ServedModel(text, engine, access, placement, use);
    }

    private static @Nullable Integer number(int sent) {
        return sent < 0 ? null : (Integer) sent;
    }

    /** The constant at this place; the first for one of a newer version. */
    private static <E> E constant(E[] all, int place) {
        return all[place >= 0 && place < all.length ? place : 0];
    }
}
