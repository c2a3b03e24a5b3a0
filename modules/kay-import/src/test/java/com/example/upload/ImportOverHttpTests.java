package com.example.upload;

import static com.example.upload.Server.OFFER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.math.BigDecimal;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.StringUtils;

import io.kay.fixtures.Slow;
import io.kay.imports.KayImportEndpointAutoConfiguration;

@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
@Slow
class ImportOverHttpTests {

    private static final String ENABLED = "management.endpoint.kay.import.enabled=true";
    private static final String UNRESTRICTED = "management.endpoint.kay.access=unrestricted";
    private static final String FILE = "sku,price\npear,2.20\n";
    private static final String CHUNKED = "Transfer-Encoding: chunked";
    private static final int MAX_BYTES = 100 * 1024;

    @ParameterizedTest
    @EnumSource(names = {"MVC", "NETTY"})
    void aFileIsImportedWholeOrRefusedWithItsCause(Server.Kind kind, CapturedOutput log) throws Exception {
        try (Server server = Server.start(kind, List.of(), ENABLED, UNRESTRICTED,
                "management.endpoint.kay.import.max-size=100KB", "management.endpoint.kay.import.concurrency=1",
                "management.endpoints.web.cors.allowed-origins=https://friend.example",
                "management.endpoints.web.cors.allowed-methods=*")) {
            onlyItsUsersAndItsOwnPageMayPost(server);
            wrongParametersAreRefused(server);
            aLargeFileIsRefusedBeforeItsEnd(server);
            aBrokenUploadKeepsOthersOutOnlyWhileItLasts(server, log);
            problemsHaveTheirPlace(server);
            assertThat(server.articles().count().join()).isZero();

            aFileIsImportedOnce(server);
            assertThat(log.getOut()).contains("The dry run of Article.Offer by user 'ann?forged' has ended",
                    "The import of Article.Offer by user 'ann?forged' has ended with status 200. 1 row: 1 born")
                    .doesNotContain("MARKER", "<img", "\nforged");
        }
    }

    @Test
    void soItIsWithWebFluxOnTomcat(CapturedOutput log) throws Exception {
        aFileIsImportedWholeOrRefusedWithItsCause(Server.Kind.WEBFLUX_ON_TOMCAT, log);
    }

    private static void onlyItsUsersAndItsOwnPageMayPost(Server server) throws Exception {
        assertThat(server.post(OFFER, FILE, "Authorization", "none")).startsWith("401");
        for (String type : List.of("text/plain", "application/x-www-form-urlencoded", "text/plain; a=text/csv",
                "multipart/form-data; boundary=x")) {
            assertThat(server.post(OFFER, "--x--\r\n", "Content-Type", type)).as(type)
                    .startsWith("415")
                    .contains("text/csv");
        }
        assertThat(server.answer(server.request(OFFER).POST(HttpRequest.BodyPublishers.ofString(FILE))))
                .startsWith("415");
        for (List<String> header : List.of(List.of("Sec-Fetch-Site", "cross-site"),
                List.of("Sec-Fetch-Site", "same-site"), List.of("Origin", "https://friend.example"))) {
            assertThat(
                    server.post(OFFER, FILE, header.getFirst(), header.getLast(), "Content-Type", "application/json"))
                    .startsWith("403")
                    .contains("another origin");
        }
        String own = "http://" + server.request("").build().uri().getAuthority();
        assertThat(server.post(OFFER + "&dryRun=true", FILE, "Origin", own)).startsWith("200").contains("CHECKED");
    }

    private static void wrongParametersAreRefused(Server server) throws Exception {
        assertThat(server.post("types/Nothing/import", FILE)).startsWith("404");
        assertThat(server.post("types/KayImportBatch/import", FILE)).startsWith("400").contains("has no birth");
        assertThat(server.post("types/Article/import", FILE)).startsWith("400").contains("one of Offer, Restock");
        for (String wrong : List.of("dryrun=true|did you mean 'dryRun'", "dryRun|true or false", "zone=Mars|UTC",
                "dryRun=true&dryRun=false|give it once", "separator=|semicolon", "charset=%3C|windows-1252",
                "rename=price|Cost=price", "rename=price=cost|use one of sku, price", "decimalSign=x|a point",
                "listSeparator=x|use a sign")) {
            String[] parts = wrong.split("\\|", -1);
            assertThat(server.post(OFFER + "&" + parts[0], FILE)).as(wrong).startsWith("400").contains(parts[1]);
        }
    }

    private static void aLargeFileIsRefusedBeforeItsEnd(Server server) throws Exception {
        try (Socket announced = server.begin("Content-Length: 5000000000", "")) {
            assertThat(Server.statusOf(announced)).contains(" 413");
        }
        try (Socket endless = server.begin(CHUNKED, chunk("x".repeat(MAX_BYTES + 1)))) {
            assertThat(Server.statusOf(endless)).contains(" 413");
        }
        assertThat(server.post(OFFER + "&dryRun=true", FILE + "\n".repeat(MAX_BYTES - FILE.length())))
                .startsWith("200");
    }

    private static String chunk(String text) {
        return Integer.toHexString(text.length()) + "\r\n" + text + "\r\n";
    }

    /** Each breaks off after a whole row, so its beginning is a good file. */
    private static void aBrokenUploadKeepsOthersOutOnlyWhileItLasts(Server server, CapturedOutput log)
            throws Exception {
        for (List<String> upload : List.of(List.of("Content-Length: 999", FILE), List.of(CHUNKED, chunk(FILE)))) {
            int begun = StringUtils.countOccurrencesOf(log.getOut(), " begins");
            int broken = StringUtils.countOccurrencesOf(log.getOut(), "has broken off");
            try (Socket _ = server.begin(upload.getFirst(), upload.getLast())) {
                awaitMore(log, " begins", begun);
                assertThat(server.post(OFFER, FILE)).startsWith("503").contains("import.concurrency");
            }
            awaitMore(log, "has broken off", broken);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> server.post(OFFER + "&dryRun=true", FILE).startsWith("200"));
        }
    }

    private static void awaitMore(CapturedOutput log, String text, int before) {
        await().atMost(Duration.ofMinutes(1)).until(() -> StringUtils.countOccurrencesOf(log.getOut(), text) > before);
    }

    private static void problemsHaveTheirPlace(Server server) throws Exception {
        assertThat(server.post(OFFER, FILE + "fig,<img src=x>\n")).startsWith("422")
                .contains("REJECTED", "\"line\":3,\"column\":\"price\",\"value\":\"<img src=x>\"");
        assertThat(server.post("types/Article/import?birth=Restock", "sku,day,pin\nfig,01/02/2030,MARKER\n"))
                .startsWith("422")
                .contains("option dateOrder", "\"column\":\"pin\"")
                .doesNotContain("MARKER");
        assertThat(server.answer(server.request("imports"))).startsWith("200")
                .contains("\"maxBytes\":" + MAX_BYTES,
                        "{\"name\":\"day\",\"kind\":\"date, as 2030-01-31\",\"required\":true}",
                        "{\"name\":\"size.width\",\"kind\":\"whole number\",\"required\":false}")
                .doesNotContain("KayImportBatch");
    }

    private static void aFileIsImportedOnce(Server server) throws Exception {
        assertThat(server.post(OFFER + "&separator=semicolon&decimalSign=comma&rename=Cost=price&ignore=price",
                "sku;price;Cost\npear;9;1,234\n")).startsWith("200").contains("IMPORTED", "\"born\":1");
        assertThat(server.post("types/Article/import?birth=Restock&dateOrder=DAY_FIRST&skipBadRows=true",
                "sku,day,pin\nfig,01/02/2030,1\nplum,never,2\n")).startsWith("422").contains("IMPORTED", "\"born\":1");
        assertThat(server.articles().stream().flatMap(row -> row.values().stream()))
                .contains(new BigDecimal("1.234"), LocalDate.of(2030, 2, 1));

        byte[] many = IntStream.range(0, 3000)
                .mapToObj(number -> "a" + number + ",1\n")
                .collect(Collectors.joining("", FILE, ""))
                .getBytes(StandardCharsets.UTF_8);
        String events = server.answer(server.request(OFFER)
                .headers("Content-Type", "application/octet-stream", "Accept", "text/event-stream")
                .POST(HttpRequest.BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(many))));
        assertThat(events).startsWith("200 event: progress")
                .containsSubsequence("event: result", "IMPORTED", "\"born\":3000,\"existed\":1");
        assertThat(server.articles().count().join()).isEqualTo(3002);
    }

    @Test
    void aRefusalNamesWhatIsMissing() throws Exception {
        assertRefused(List.of(), UNRESTRICTED, "403", ENABLED);
        assertRefused(List.of(), ENABLED, "403", UNRESTRICTED);
        assertRefused(List.of(KayImportEndpointAutoConfiguration.class.getName()), ENABLED, "404", "io.kay:kay-import");
    }

    private static void assertRefused(List<String> without, String property, String status, String advice)
            throws Exception {
        try (Server server = Server.start(Server.Kind.MVC, without, property)) {
            assertThat(server.post(OFFER, FILE)).startsWith(status).contains(advice);
            assertThat(server.answer(server.request("imports"))).startsWith(status).contains(advice);
            assertThat(server.articles().count().join()).isZero();
        }
    }
}
