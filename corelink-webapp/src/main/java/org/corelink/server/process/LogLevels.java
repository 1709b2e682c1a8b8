package org.corelink.server.process;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Levels of loggers that were changed while the server runs, by the names of {@link System.Logger.Level}. Any thread. */
public final class LogLevels {
    /** More than anybody looks at, and few enough to keep. */
    static final int MOST = 64;

    private static final String ROOT = "org.corelink.";

    /** Those with a level of their own; kept here because the log manager would forget the level with the logger. */
    private final Map<String, Logger> changed = new HashMap<>();

    /** The moved loggers that got their level from {@link #translate}. */
    private final Set<Logger> translated = new HashSet<>();

    /** By their present names, the names that loggers had in releases. Only {@code loglevel} needs them, so they aren't kept. */
    static Map<String, List<String>> readFormerNames() {
        ResourceBundle moved = ResourceBundle.getBundle("org.corelink.server.process.moved-loggers", Locale.ROOT);
        return moved.keySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        name -> ROOT + name,
                        name -> Stream.of(moved.getString(name).split(" ", -1))
                                .map(former -> ROOT
                                        + former
                                        + (former.equals(former.toLowerCase(Locale.ROOT))
                                                ? name.substring(name.lastIndexOf('.'))
                                                : ""))
                                .toList()));
    }

    /** From which level on a logger writes. */
    public String of(String name) {
        Logger logger = Logger.getLogger(readFormerNames().entrySet().stream()
                .filter(moved -> moved.getValue().contains(name))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(name));
        while (logger.getLevel() == null && logger.getParent() != null) {
            logger = logger.getParent();
        }
        int level = logger.getLevel() == null
                ? Level.INFO.intValue()
                : logger.getLevel().intValue();
        // Those are in ascending order.
        return Arrays.stream(System.Logger.Level.values())
                .filter(known -> julOf(known).intValue() >= level)
                .findFirst()
                .orElse(System.Logger.Level.OFF)
                .getName();
    }

    /** As the JDK maps them. */
    private static Level julOf(System.Logger.Level level) {
        return switch (level) {
            case ALL -> Level.ALL;
            case TRACE -> Level.FINER;
            case DEBUG -> Level.FINE;
            case INFO -> Level.INFO;
            case WARNING -> Level.WARNING;
            case ERROR -> Level.SEVERE;
            case OFF -> Level.OFF;
        };
    }

    /** Changes it; empty means that of its parent. False if too many have one of their own. */
    public synchronized boolean set(String name, Optional<System.Logger.Level> level) {
        if (level.isPresent() && !changed.containsKey(name) && changed.size() == MOST) {
            return false;
        }
        Logger logger = Logger.getLogger(name);
        logger.setLevel(level.map(LogLevels::julOf).orElse(null));
        if (level.isPresent()) {
            changed.put(name, logger);
        } else {
            changed.remove(name);
        }
        readFormerNames().forEach(this::translate);
        return true;
    }

    /** Gives a moved logger the level of the most specific name that covers it now, or did in a release. */
    private void translate(String present, List<String> former) {
        if (changed.containsKey(present)) {
            return;
        }
        Optional<Level> level = changed.values().stream()
                .filter(logger -> covers(logger, present) || former.stream().anyMatch(name -> covers(logger, name)))
                .max(Comparator.comparingLong((Logger logger) ->
                                logger.getName().chars().filter(c -> c == '.').count())
                        .thenComparing(logger -> covers(logger, present)))
                // Otherwise, it inherits that level.
                .filter(logger -> !covers(logger, present))
                .map(Logger::getLevel);
        Logger logger = Logger.getLogger(present);
        if (level.isPresent()) {
            logger.setLevel(level.get());
            translated.add(logger);
        } else if (translated.remove(logger)) {
            logger.setLevel(null);
        }
    }

    private static boolean covers(Logger logger, String name) {
        return (name + ".").startsWith(logger.getName() + ".");
    }
}
