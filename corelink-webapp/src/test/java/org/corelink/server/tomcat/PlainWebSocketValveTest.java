package org.corelink.server.tomcat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicReference;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.junit.jupiter.api.Test;

class PlainWebSocketValveTest {
    @Test
    void compressionThatABrowserOffersIsDeclined() throws Exception {
        org.apache.coyote.Request offer = new org.apache.coyote.Request();
        offer.getMimeHeaders().addValue("sec-websocket-extensions").setString("permessage-deflate");
        offer.getMimeHeaders().addValue("upgrade").setString("websocket");
        AtomicReference<Request> passed = new AtomicReference<>();
        PlainWebSocketValve valve = new PlainWebSocketValve();
        valve.setNext(new ValveBase() {
            @Override
            public void invoke(Request request, Response response) {
                passed.set(request);
            }
        });
        Request request = new Request(new Connector(), offer);
        valve.invoke(request, new Response(new org.apache.coyote.Response()));
        assertThat(passed.get().getHeader("Sec-WebSocket-Extensions")).isNull();
        assertThat(passed.get().getHeader("Upgrade")).isEqualTo("websocket");
    }
}
