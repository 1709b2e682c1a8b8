package org.corelink.host.terminal;

import java.io.IOError;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.corelink.cluster.search.RowSelection;
import org.corelink.feature.terminal.NodesOptions;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.TopScreen.ScreenData;
import org.corelink.host.terminal.TopScreen.Size;
import org.corelink.host.terminal.TopState.KeyStroke;
import org.corelink.host.terminal.TopState.Viewport;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileErrors;
import org.corelink.ui.table.CellText;
import org.corelink.ui.table.ClusterTable.Look;
import org.corelink.ui.table.TableFormat;
import org.jline.keymap.BindingReader;
import org.jline.keymap.KeyMap;
import org.jline.reader.EndOfFileException;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.Display;
import org.jline.utils.InfoCmp.Capability;
import org.jline.utils.NonBlockingReader;
import org.jline.utils.ShutdownHooks;
import org.jspecify.annotations.Nullable;

/** The live view of {@code --top}: reads keys, and draws the screen. */
@Impure
public final class Top {
    /** Time between two checks for new data and a new size of the terminal. */
    private static final long CHECK_MILLIS = 150;

    private static final int RESTORE_SECONDS = 2;

    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");

    private final Terminal terminal;
    private final ListingPoller poller;
    private final String node;
    private final Look look;
    private final Display display;
    private @Nullable Picture drawn;
    private Viewport seen = new Viewport(0, 0, List.of(), TableFormat.GPUS);

    /** Everything on which the screen depends. */
    private record Picture(TopState state, Size size, long listingNanos, String problem, long ageSeconds) {}

    private Top(Terminal terminal, ListingPoller poller, String node, boolean colours) {
        this.terminal = terminal;
        this.poller = poller;
        this.node = node;
        this.look = new Look(colours, terminal.encoding().equals(StandardCharsets.UTF_8));
        this.display = new Display(terminal, true);
    }

    /** The width of the terminal; empty if it is unknown. */
    public static OptionalInt width() throws IOException {
        try (Terminal terminal = terminal()) {
            int columns = terminal.getSize().getColumns();
            return columns > 0 ? OptionalInt.of(columns) : OptionalInt.empty();
        }
    }

    /**
     * Shows the selected rows until the user presses q, or the thread is interrupted.
     *
     * @param node name of this node
     * @throws ConsoleException if the first request or the terminal fails; the screen shows later failures of requests
     */
    public static void run(ClusterSource source, NodesOptions options, String node, boolean colours)
            throws ConsoleException, InterruptedException {
        RowSelection selection = options.selection(OptionalInt.empty());
        // On a signal, JLine runs its tasks in order, and the next one closes the terminal. The screen must be restored
        // before that.
        Lock screen = new ReentrantLock();
        ShutdownHooks.add(() -> screen.tryLock(RESTORE_SECONDS, TimeUnit.SECONDS));
        try (ListingPoller poller = ListingPoller.start(source, selection);
                Terminal terminal = terminal()) {
            screen.lockInterruptibly();
            try {
                new Top(terminal, poller, node, colours)
                        .show(TopState.of(selection).with(options.chosenFormat().orElse(null)));
            } finally {
                screen.unlock();
            }
        } catch (IOException e) {
            throw new ConsoleException(
                    ConsoleException.Cause.ERROR, "Can't use the terminal: " + FileErrors.describe(e));
        }
    }

    private static Terminal terminal() throws IOException {
        // The JVM handles signals, and its hooks end this view.
        return TerminalBuilder.builder()
                .system(true)
                .dumb(false)
                .nativeSignals(false)
                // Otherwise, JLine sends the terminal a query, and reads what the user has typed with the answer.
                .graphemeCluster(false)
                .build();
    }

    private void show(TopState start) throws IOException {
        Attributes before = terminal.enterRawMode();
        // Raw mode would make ordinary keys of Ctrl-C and Ctrl-Z.
        Attributes raw = terminal.getAttributes();
        raw.setLocalFlag(Attributes.LocalFlag.ISIG, true);
        terminal.setAttributes(raw);
        terminal.puts(Capability.enter_ca_mode);
        terminal.puts(Capability.keypad_xmit);
        try {
            loop(start);
        } finally {
            // After a resize, tmux can move lines of the alternate screen to the normal one.
            terminal.puts(Capability.clear_screen);
            terminal.puts(Capability.cursor_normal);
            terminal.puts(Capability.keypad_local);
            terminal.puts(Capability.exit_ca_mode);
            terminal.flush();
            terminal.setAttributes(before);
        }
    }

    private void loop(TopState start) throws IOException {
        BindingReader keys = new BindingReader(terminal.reader());
        KeyMap<KeyStroke> map = keyMap();
        TopState state = start;
        while (!state.ended()) {
            state = next(state, draw(state), keys, map);
            poller.select(state.selection());
        }
    }

    /** The state after the next key; the same if there is no key in time. */
    private static TopState next(TopState state, Viewport seen, BindingReader keys, KeyMap<KeyStroke> map)
            throws IOException {
        try {
            if (keys.peekCharacter(CHECK_MILLIS) == NonBlockingReader.READ_EXPIRED) {
                return state;
            }
            KeyStroke key = keys.readBinding(map);
            // Null means that the terminal was closed.
            return key == null ? state.end() : state.on(key, keys.getLastBinding(), seen);
        } catch (EndOfFileException e) {
            return state.end();
        } catch (IOError e) {
            if (e.getCause() instanceof InterruptedIOException) {
                return state.end();
            }
            throw new IOException("can't read from the keyboard", e);
        }
    }

    /** Draws the screen if it has changed. */
    private Viewport draw(TopState state) {
        ListingPoller.Polled polled = poller.newest();
        Size size = new Size(terminal.getColumns(), terminal.getRows());
        long age = (System.nanoTime() - polled.nanos()) / NANOS_PER_SECOND;
        Picture picture = new Picture(
                state, size, polled.nanos(), polled.problem(), polled.problem().isEmpty() ? 0 : age);
        if (!picture.equals(drawn)) {
            if (drawn == null || !size.equals(drawn.size())) {
                display.resize(org.jline.terminal.Size.of(size.columns(), size.rows()));
                display.clear();
                terminal.puts(Capability.clear_screen);
            }
            drawn = picture;
            seen = draw(TopScreen.of(state, data(polled, age), size, look), size);
        }
        return seen;
    }

    private Viewport draw(TopScreen screen, Size size) {
        terminal.puts(screen.cursor() < 0 ? Capability.cursor_invisible : Capability.cursor_normal);
        int cursor = screen.cursor() < 0 ? 0 : (size.rows() - 1) * size.columns() + screen.cursor();
        // A copy, because JLine changes the list.
        display.update(new ArrayList<>(screen.lines()), cursor);
        return screen.viewport();
    }

    private ScreenData data(ListingPoller.Polled polled, long age) {
        String problem = polled.problem().isEmpty()
                ? ""
                : "These values are " + CellText.duration(age) + " old. " + polled.problem();
        return new ScreenData(
                polled.listing(),
                node,
                LocalTime.now(ZoneId.systemDefault()).minusSeconds(age).format(CLOCK),
                problem);
    }

    private KeyMap<KeyStroke> keyMap() {
        KeyMap<KeyStroke> map = new KeyMap<>();
        map.bind(KeyStroke.UP, KeyMap.key(terminal, Capability.key_up), "\033[A");
        map.bind(KeyStroke.DOWN, KeyMap.key(terminal, Capability.key_down), "\033[B");
        map.bind(KeyStroke.RIGHT, KeyMap.key(terminal, Capability.key_right), "\033[C");
        map.bind(KeyStroke.LEFT, KeyMap.key(terminal, Capability.key_left), "\033[D");
        map.bind(KeyStroke.PAGE_UP, KeyMap.key(terminal, Capability.key_ppage));
        map.bind(KeyStroke.PAGE_DOWN, KeyMap.key(terminal, Capability.key_npage));
        map.bind(KeyStroke.HOME, KeyMap.key(terminal, Capability.key_home), "\033[H", "\033[1~");
        map.bind(KeyStroke.END, KeyMap.key(terminal, Capability.key_end), "\033[F", "\033[4~");
        map.bind(KeyStroke.ENTER, "\r", "\n");
        map.bind(KeyStroke.BACKSPACE, KeyMap.del(), KeyMap.ctrl('H'));
        map.bind(KeyStroke.KILL, KeyMap.ctrl('U'));
        map.bind(KeyStroke.ESCAPE, KeyMap.esc());
        map.setUnicode(KeyStroke.LETTER);
        for (char letter = ' '; letter < 0x7f; letter++) {
            map.bind(KeyStroke.LETTER, String.valueOf(letter));
        }
        // Distinguishes the key Esc from keys that send several characters.
        map.setAmbiguousTimeout(CHECK_MILLIS);
        return map;
    }
}
