package org.corelink.job.local;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the Python tracebacks in the lines of one process, plain or in Rich's boxes, in one pass.
 *
 * <p>Chained, grouped and quoted exceptions make one traceback. Nothing marks the end of a message, so the lines after an exception count as
 * its message, except for warnings, until the process makes progress.
 */
final class TracebackParser {
    private static final int MAX_MESSAGE_LINES = 30;

    private static final Pattern FRAME = Pattern.compile(" ++File \"[^\"]*+\", line [0-9].*+");
    private static final Pattern BOX_TOP = Pattern.compile(" *+[╭┌+][─-]++ Traceback .*+");
    private static final Pattern BOX = Pattern.compile(" *+[│|╭╰┌└+].*+");
    private static final Pattern EXCEPTION =
            Pattern.compile(" *+(?:[A-Za-z_<][\\w<>]*+\\.)*+(_?[A-Z]\\w*+)(?:\\(\\w++\\))?(?::.*+)?");
    private static final Pattern USUAL_TYPE = Pattern.compile(".*(?:Error|Exception)");
    private static final Pattern CHAINED = Pattern.compile(
            " *+(?:During handling of the above|The above exception was|Original Traceback|\\+[-+]++ [0-9]++ -)");

    /** The threads are wandb's, which often fail at shutdown. */
    private static final Pattern IGNORED =
            Pattern.compile("Exception ignored|Error in atexit|--- Logging error|Exception in thread \\w+Thr:");

    private static final Pattern CHILD = Pattern.compile("Process [\\w:-]+:");

    enum Origin {
        MAIN,
        CHILD,
        THREAD,
        IGNORED
    }

    /** Has the line and type of its last exception, and the most useful cause of all its exceptions. */
    record Traceback(LogLine line, String type, Origin origin, Optional<KnownCause> cause) {}

    private final List<Traceback> tracebacks = new ArrayList<>();
    private final List<LogLine> output = new ArrayList<>();
    private final List<LogLine> message = new ArrayList<>();
    private Origin origin = Origin.MAIN;

    /** 0 outside a traceback. */
    private int frameIndent;

    private boolean isAfterFrame;
    private boolean isBoxed;
    private boolean isChained;

    TracebackParser(List<LogLine> lines) {
        lines.forEach(this::read);
        finishMessage();
    }

    List<Traceback> tracebacks() {
        return tracebacks;
    }

    /** The lines other than frames, source code and the first line of an exception. */
    List<LogLine> output() {
        return output;
    }

    private void read(LogLine line) {
        String text = line.text();
        if (IGNORED.matcher(text).lookingAt()) {
            origin = Origin.IGNORED;
        } else if (text.startsWith("Exception in thread")) {
            origin = Origin.THREAD;
        } else if (CHILD.matcher(text).matches()) {
            origin = Origin.CHILD;
        } else if (CHAINED.matcher(text).lookingAt()) {
            isChained = !tracebacks.isEmpty();
        } else if (FRAME.matcher(text).matches()) {
            frameIndent = line.indent();
            isAfterFrame = true;
        } else if (frameIndent > 0
                && isAfterFrame
                && (line.indent() >= frameIndent || BOX.matcher(text).matches())) {
            return;
        } else if (!readException(line)) {
            readOutput(line);
        }
    }

    /** An exception follows frames. After other output, or frames that a message quotes, only a usual name counts. */
    private boolean readException(LogLine line) {
        Matcher exception = EXCEPTION.matcher(line.text());
        if (line.indent() >= frameIndent || !exception.matches()) {
            return false;
        }
        String type = exception.group(1);
        if (!(isAfterFrame && message.isEmpty()) && !USUAL_TYPE.matcher(type).matches()) {
            return false;
        }
        finishMessage();
        if (isChained) {
            Traceback earlier = tracebacks.removeLast();
            tracebacks.add(new Traceback(line, type, earlier.origin, earlier.cause));
        } else {
            tracebacks.add(new Traceback(line, type, origin, Optional.empty()));
        }
        message.add(line);
        origin = Origin.MAIN;
        frameIndent = 0;
        isChained = false;
        return true;
    }

    private void readOutput(LogLine line) {
        isAfterFrame = false;
        // Rich draws the tracebacks of a group's members as boxes within a box.
        if (line.text().startsWith("│ │") || line.text().startsWith("│ ╭")) {
            return;
        }
        if (line.text().contains("Traceback (most recent call last)")) {
            finishMessage();
            isBoxed = BOX_TOP.matcher(line.text()).matches();
            frameIndent = isBoxed ? line.indent() + 1 : 0;
            isAfterFrame = isBoxed;
            return;
        }
        // A source line that other output has separated from its frame.
        if (frameIndent > 0 && line.indent() > frameIndent && message.isEmpty()) {
            return;
        }
        output.add(line);
        // A member of a group can lack frames, and is then part of the message.
        isChained &= message.isEmpty() || !EXCEPTION.matcher(line.text()).matches();
        if (message.size() == MAX_MESSAGE_LINES || line.isProgress()) {
            finishMessage();
        } else if (!message.isEmpty() && !line.isWarning() && !line.isWandb()) {
            message.add(line);
        }
    }

    private void finishMessage() {
        if (!message.isEmpty()) {
            Traceback last = tracebacks.removeLast();
            Optional<KnownCause> cause = KnownCause.find(message, isBoxed)
                    .filter(own -> own.isSpecific() || last.cause.isEmpty())
                    .or(last::cause);
            tracebacks.add(new Traceback(last.line, last.type, last.origin, cause));
            message.clear();
        }
    }
}
