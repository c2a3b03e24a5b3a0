package io.kay.readme;

import static io.kay.readme.PageApplication.awaitPage;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WebDriver;

import io.kay.fixtures.Slow;

/** All that a page and a server say to each other, in a headless Chromium. */
@Slow
class PageExchangeTest {

    private static final String TOWER =
            """
                    package com.example;

                    import io.kay.*;
                    import io.kay.annotation.*;
                    import java.util.List;

                    @ActorType
                    public abstract class Tower implements Actor<Tower> {

                        @Spawn void build(Build build) {}
                        @Receive void ring(Ring ring, World world) {
                            if (ring.times() < 0) { throw new IllegalArgumentException("negative"); }
                            world.send(world.all(Ear.class), new Ear.Heard(List.of(ring, ring), new double[] {-0.0, Double.NaN}));
                        }
                        @Receive long height(Height question) { return Long.MIN_VALUE + question.floor(); }
                        @Receive void burn(Burn burn) {}

                        public record Build() implements Spawning<Tower> {}
                        @FromBrowser public record Ring(int times) implements Message<Tower> {}
                        @FromBrowser public record Height(int floor) implements Question<Tower, Long> {}
                        @FromBrowser(authority = "ROLE_ARSONIST") public record Burn() implements Message<Tower> {}

                        @ActorTrait @InBrowser public interface Ear {
                            record Heard(List<Ring> rings, double[] samples) implements Message<Ear> {}
                            record Describe(String what, char... letters) implements Question<Ear, List<String>> {}
                        }
                    }
                    """;

    private static final String CONTROLLER =
            """
                    package com.example;

                    import io.kay.*;
                    import java.util.List;
                    import java.util.concurrent.CompletableFuture;
                    import org.springframework.web.bind.annotation.*;

                    @RestController
                    public class TowerController {

                        private final ActorSystem system;
                        private final Id<Tower> tower;

                        TowerController(ActorSystem system, Actors<Tower> towers) {
                            this.system = system;
                            tower = towers.spawn(new Tower.Build());
                        }

                        @GetMapping("/tower") String tower() { return tower.toString(); }

                        /** Asks an actor of a page. */
                        @GetMapping("/ask") CompletableFuture<List<String>> ask(@RequestParam("id") String id) {
                            return system.ask(Id.<Tower.Ear>parse(id), new Tower.Ear.Describe("\\uD83D\\uDE00", 'a', '\\u2600'));
                        }
                    }
                    """;

    private static final String SCRIPT =
            """
                    import { Kay, idText, parseId } from './kay/kay.js';
                    import { Tower } from './kay/com.example.js';

                    const log = [];
                    const show = line => { log.push(line); document.title = log.join('; '); };
                    const kay = await Kay.connect({ refused: error => show(error.message) });
                    const tower = parseId(await (await fetch('tower')).text());
                    let heard;
                    const once = new Promise(resolve => { heard = resolve; });
                    const ear = kay.actor(Tower.Ear, {
                        heard: ({ rings, samples }) => heard(`${rings.map(ring => ring.times)} ${Object.is(samples[0], -0)} ${samples[1]}`),
                        describe: async ({ what, letters }) => [what, String.fromCharCode(...letters), 'done'],
                    });
                    kay.send(tower, Tower.Ring({ times: 7 }));
                    show(await once);
                    show(await kay.ask(tower, Tower.Height({ floor: 1 })));
                    show(await (await fetch(`ask?id=${idText(ear)}`)).text());
                    kay.send(tower, Tower.Ring({ times: -1 }));
                    kay.send(tower, Tower.Burn());
                    const dead = parseId(idText(tower).replace(/[0-9]+$/, '77'));
                    await kay.ask(dead, Tower.Height({ floor: 1 })).catch(error => show(error.reason));
                    show(await kay.ask(tower, Tower.Height({ floor: 2 })));
                    """;

    @TempDir Path folder;

    @Test
    void pageAndServerUnderstandEachOther() throws Exception {
        try (PageApplication application = new PageApplication(folder, List.of(TOWER, CONTROLLER),
                "<!doctype html><script type=\"module\" src=\"page.js\"></script>", SCRIPT)) {
            WebDriver page = application.open();

            awaitPage(() -> assertThat(page.getTitle().split("; ")).containsExactly(
                    "7,7 true NaN",
                    "-9223372036854775807",
                    "[\"\uD83D\uDE00\",\"a\u2600\",\"done\"]",
                    "The server refused com.example.Tower$Burn: this page may not send it",
                    "nobody",
                    "-9223372036854775806"));
        }
    }
}
