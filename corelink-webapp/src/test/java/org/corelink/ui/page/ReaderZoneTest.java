package org.corelink.ui.page;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReaderZoneTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");

    /** A request with these cookies; null for none. */
    private static HttpServletRequest request(Cookie @Nullable ... cookies) {
        return (HttpServletRequest) Proxy.newProxyInstance(
                HttpServletRequest.class.getClassLoader(),
                new Class<?>[] {HttpServletRequest.class},
                (_, method, _) -> method.getName().equals("getCookies") ? cookies : null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Europe/Berlin", "America/Argentina/Buenos_Aires", "Asia/Calcutta", "Etc/GMT+5"})
    void zoneIsThatOfTheBrowser(String name) {
        HttpServletRequest request = request(new Cookie("other", "x"), new Cookie(ReaderZone.COOKIE, name));
        assertThat(ReaderZone.of(request)).isEqualTo(ZoneId.of(name));
        assertThat(new ReaderZone(request).getName()).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Europe/Nowhere", "<script>", "../../etc/passwd"})
    void unknownZoneIsIgnored(String name) {
        assertThat(ReaderZone.of(request(new Cookie(ReaderZone.COOKIE, name)))).isEqualTo(ZoneId.systemDefault());
    }

    @Test
    void browserWithoutCookiesHasTheServersZone() {
        assertThat(ReaderZone.of(request((Cookie[]) null))).isEqualTo(ZoneId.systemDefault());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        down since 2026-12-19T22:30Z                | down since Dec 19 23:30
        down since 2026-12-20T03:12Z                | down since 04:12
        from 2026-12-19T23:00Z to 2026-12-20T23:00Z | from 00:00 to Dec 21 00:00
        summer 2026-07-01T12:00Z.                   | summer Jul 1 14:00.
        not 2026-13-40T99:99Z or 2026-12-20         | not 2026-13-40T99:99Z or 2026-12-20
        """)
    void instantsInTextsAreShownInTheReadersZone(String text, String shown) {
        assertThat(ReaderZone.localise(text, BERLIN, NOW)).isEqualTo(shown);
    }
}
