package io.kay.spring.boot.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.UUID;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.fixtures.Slow;
import io.kay.gateway.GatewayProbe;

/**
 * The bytes of version 1 of the pages' protocol. Open pages outlive an upgrade of the server, so whoever changes
 * them must raise the version, unless older pages skip the addition.
 * {@link TestPage} reads the server's records by their bytes.
 */
class PageProtocolTests {

    @Test
    @Slow
    void theOptionalRestOfTheHelloAndRecordsByKeyKeepTheirBytes() {
        try (BoardApplication application = new BoardApplication(); TestPage page = application.page()) {
            Cabinet.Place place =
                    new Cabinet.Place("A", 1, 2, Cabinet.Size.LARGE, new Cabinet.Site<>("hall", new UUID(3, 4)));
            int type = Id.type(application.system().findOrSpawn(new Cabinet.Rent(place)).join().bits());
            GatewayProbe gateway = new GatewayProbe(application.context.getBean(BrowserGateway.class).core());
            Wire limits = Wire.empty().number(20_000).number(4096).number(64 << 20);
            Wire watcher = Wire.empty().number(page.types.get(Watcher.class.getName())).raw((byte) 1);
            watcher.number(1).number(Watcher.class.getName().hashCode());
            Wire keys = Wire.empty().number(1).text(Cabinet.class.getName()).number(type).number(6);
            keys.text("place.row").text("TEXT").number(4).number(0);
            keys.text("place.number").text("INT").number(0).number(0);
            keys.text("place.serial").text("LONG").number(0).number(0);
            keys.text("place.size").text("ENUM").number(0).number(2).text("SMALL").text("LARGE");
            keys.text("place.site.name").text("STRING").number(0).number(0);
            keys.text("place.site.owner").text("UUID").number(0).number(0);
            assertThat(gateway.hello()).containsSequence(limits.number(gateway.idTypes()).bytes())
                    .containsSequence(watcher.bytes())
                    .endsWith(keys.bytes());

            byte[] key = Wire.empty().text("A").number(1).large(2).small(1).text("hall").large(3).large(4).bytes();
            page.raw(Wire.record(page.tags.get(Cabinet.Put.class.getName()), 23, (long) type << 40,
                    Wire.empty().all(key).text("hat").bytes()));
            page.raw(Wire.record(page.tags.get(Cabinet.Swap.class.getName()), 24, (long) type << 40,
                    Wire.empty().large(7).all(key).text("").bytes()));
            // The answer is shown as its first int: twice the length of the text.
            await().untilAsserted(() -> assertThat(page.received).containsExactly("7: 6"));
        }
    }
}
