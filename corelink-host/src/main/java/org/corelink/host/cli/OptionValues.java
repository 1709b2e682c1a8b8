package org.corelink.host.cli;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.host.certificates.CaCertificate.CaHash;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.enrolment.Endpoint;
import org.corelink.server.config.DeclaredOption;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.text.TypedDuration;
import org.corelink.shared.text.TypedText;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters for the values of options. The error message of each contains the valid values. */
final class OptionValues {
    private static final int MAX_PORT = 65_535;

    private static final String IPV4 = "(?:(?:25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])(?:\\.(?!$)|$)){4}";

    private static final Pattern NUMBER = Pattern.compile("^[0-9]+(?=$|[ ,;#/])");
    private static final Pattern GROUPS = Pattern.compile("(?<=[0-9])[., ](?=[0-9]{3}\\b)");
    private static final Pattern QUOTED = Pattern.compile("^([\\w-]+=)?\"([^\"]*)\"$");
    private static final Set<String> YES = Set.of("true", "yes", "on", "1");
    private static final Set<String> NO = Set.of("false", "no", "off", "0");

    private OptionValues() {}

    private static TypeConversionException invalid(String text, String possible) {
        return new TypeConversionException("'" + text + "' must be " + possible);
    }

    /** The message of {@code parser} names what is valid. */
    private static <T> T parsed(String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(ErrorText.of(e));
        }
    }

    private static String matching(String text, Predicate<String> isValid, String possible) {
        if (!isValid.test(text)) {
            throw invalid(text, possible);
        }
        return text;
    }

    /** A message for a text with a remark or a unit names the number in it. */
    private static int number(String text, int least, int most, String possible) {
        String typed = TypedText.syntax(text);
        return inRange(typed, least, most)
                .orElseThrow(() -> invalid(
                        text,
                        NUMBER.matcher(GROUPS.matcher(typed).replaceAll(""))
                                .results()
                                .map(MatchResult::group)
                                .filter(part -> inRange(part, least, most).isPresent())
                                .findFirst()
                                .map(part -> possible + ", such as " + part)
                                .orElse(possible)));
    }

    private static Optional<Integer> inRange(String text, int least, int most) {
        return Optional.of(text)
                .filter(digits -> digits.matches("[0-9]{1,9}"))
                .map(Integer::valueOf)
                .filter(number -> number >= least && number <= most);
    }

    /** Adds the converters of all types with a text form of their own, so that their options name none. */
    static void register(CommandLine parser) {
        register(parser, Mode.class, OptionValues::mode);
        register(
                parser,
                CaHash.class,
                text -> CaHash.parse(text).orElseThrow(() -> invalid(text, "sha256: and 64 hex digits")));
    }

    /** The converter for an option on the command line. {@link DeclaredOption} parses the values of environment variables. */
    static ITypeConverter<?> of(DeclaredOption option) {
        return switch (option.declaration().name()) {
            case "--gossip-port" ->
                text -> number(text, 1, MAX_PORT - 1, "1 to 65534, since the next port is used too");
            case "--gossip" -> OptionValues::mode;
            case "--peer" -> new PeerAddress();
            case "--public-name" -> new DomainName();
            case "--pam-service" ->
                text -> matching(text, name -> name.matches("[A-Za-z0-9_-]{1,64}"), "the name of a file in /etc/pam.d");
            case "--idle-limit" -> OptionValues::idleLimit;
            case "--hsts" -> OptionValues::days;
            case "--people", "--gpu-activity" -> OptionValues::truth;
            default -> text -> parsed(unquoted(TypedText.field(text)), option::parse);
        };
    }

    private static Duration idleLimit(String text) {
        String minutes = TypedDuration.parse(text)
                .filter(time -> time.toSecondsPart() == 0)
                .map(time -> Long.toString(time.toMinutes()))
                .orElse(text);
        return Duration.ofMinutes(number(minutes, 0, 480, "0 to 480 minutes"));
    }

    private static Duration days(String text) {
        String days = TypedDuration.parse(text)
                .filter(time -> time.equals(Duration.ofDays(time.toDays())))
                .map(time -> Long.toString(time.toDays()))
                .orElseGet(() -> TypedText.syntax(text));
        return Duration.ofDays(Long.parseLong(
                matching(days, number -> number.matches("[0-9]{1,4}"), "a number of days, such as 365")));
    }

    private static <T> void register(CommandLine parser, Class<T> type, Function<String, T> parse) {
        parser.registerConverter(type, text -> parsed(text, parse));
    }

    private static Mode mode(String text) {
        return modeNamed(text).orElseThrow(() -> invalid(text, "unencrypted, mixed or encrypted"));
    }

    static Optional<Mode> modeNamed(String text) {
        return Mode.named(TypedText.syntax(text).toLowerCase(Locale.ROOT));
    }

    static boolean truth(String text) {
        String word = TypedText.syntax(text).toLowerCase(Locale.ROOT);
        if (!YES.contains(word) && !NO.contains(word)) {
            throw invalid(text, "yes or no");
        }
        return YES.contains(word);
    }

    /** A text without the quotes that protect a comma in it. */
    static String unquoted(String text) {
        return QUOTED.matcher(text).replaceFirst("$1$2");
    }

    static final class Port implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return number(text, 1, MAX_PORT, "1 to 65535");
        }
    }

    static final class AnyPort implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return number(text, 0, MAX_PORT, "1 to 65535, or 0 for any free port");
        }
    }

    static final class Simulated implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return number(text, 0, 254, "0 to 254");
        }
    }

    /** The number of nodes that can join by an invitation. */
    static final class Uses implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return number(text, 1, 254, "1 to 254");
        }
    }

    /** A duration from a second to a day: {@code 30s}, {@code 10m}, {@code 24h}. */
    static final class TimeToLive implements ITypeConverter<Duration> {
        private static final Duration LONGEST = Duration.ofHours(24);

        @Override
        public Duration convert(String text) {
            return TypedDuration.parse(text)
                    .filter(time -> time.isPositive() && time.compareTo(LONGEST) <= 0)
                    .orElseThrow(() -> invalid(text, "1s to 24h, such as 10m"));
        }
    }

    static final class InvitationAddress implements ITypeConverter<Endpoint> {
        @Override
        public Endpoint convert(String text) {
            return endpoint(text, Endpoint.DEFAULT_PORT);
        }
    }

    static final class CaAddress implements ITypeConverter<Endpoint> {
        @Override
        public Endpoint convert(String text) {
            return endpoint(text, Endpoint.CA_PORT);
        }
    }

    private static Endpoint endpoint(String text, int defaultPort) {
        return Endpoint.parse(text, defaultPort)
                .orElseThrow(() -> invalid(text, "a hostname or IP address, optionally with :port"));
    }

    static final class NodeName implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            if (TypedText.hasVariable(text)) {
                throw invalid(text, "a literal name. Variables aren't expanded here");
            }
            return matching(text, NodeId::isValid, NodeId.RULE);
        }
    }

    static final class DomainName implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            return matching(text, HostNames::isDnsName, "a DNS name such as gpu.example.com");
        }
    }

    /** A name or IPv4 address of another node. */
    static final class PeerAddress implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            String typed = TypedText.syntax(text);
            boolean isNumeric = typed.matches("[0-9]+(\\.[0-9].*|\\.)?");
            return matching(
                    typed,
                    name -> isNumeric ? name.matches(IPV4) : HostNames.isDnsName(name),
                    "a hostname such as ws2, or an IPv4 address");
        }
    }

    static final class ImageName implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            return matching(
                    text, name -> name.matches("[A-Za-z0-9][A-Za-z0-9._:/@-]{0,254}"), "a container image name");
        }
    }
}
