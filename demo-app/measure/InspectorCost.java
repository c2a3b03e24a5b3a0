import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeOptions;

/**
 * Measures how soon the inspector shows its first picture of a running city, and how long the city's tick takes with
 * no, one and three pages, by turns. For the ticks the browser gets only idle processor time, as a viewer has a
 * computer of their own.
 *
 * <p>Start a city, and then {@code java -cp CLASSPATH demo-app/measure/InspectorCost.java [rounds] [address]} with the
 * class path of the demo's tests. Needs Debian's Chromium.
 */
final class InspectorCost {

    private static final String STATISTICS = "/api/statistics";
    private static final String REQUESTS = "/actuator/metrics/http.server.requests";
    private static final int LOADS = 3;
    private static final int SECONDS = 8;
    private static final List<Integer> TURNS = List.of(0, 1, 3, 1, 0, 3, 1, 3, 0);
    private static final Map<Integer, String> SIDES = Map.of(0, "closed", 1, "one page", 3, "three pages");
    private static final String FIRST_PICTURE = """
            new PerformanceObserver(marks => arguments[0](marks.getEntries()[0].startTime))
                .observe({type: 'mark', buffered: true});
            """;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<String, List<Double>> ticks = new LinkedHashMap<>();
    /** Of the pages. They show that the browser has got enough processor time to be a load. */
    private final Map<String, Double> requests = new LinkedHashMap<>();
    private final String city;
    private final ChromeDriver browser;

    private InspectorCost(String city, ChromeDriver browser) {
        this.city = city;
        this.browser = browser;
    }

    public static void main(String[] arguments) throws Exception {
        ChromeOptions options = new ChromeOptions().setBinary("/usr/bin/chromium")
                .addArguments("--headless=new", "--disable-gpu", "--disable-background-networking",
                        "--disable-component-update", "--disable-dev-shm-usage", "--window-size=1440,1000");
        if ("root".equals(System.getProperty("user.name"))) { // it refuses to start otherwise
            options.addArguments("--no-sandbox");
        }
        System.setProperty("webdriver.chrome.driver", "/usr/bin/chromedriver");
        ChromeDriver browser = new ChromeDriver(options);
        try {
            browser.manage().timeouts().scriptTimeout(Duration.ofMinutes(5));
            new InspectorCost(arguments.length > 1 ? arguments[1] : "http://localhost:8080", browser)
                    .run(arguments.length > 0 ? Integer.parseInt(arguments[0]) : 5);
        } finally {
            browser.quit();
        }
    }

    private void run(int rounds) throws Exception {
        double cars = number(STATISTICS, "cars");
        browser.switchTo().newWindow(WindowType.WINDOW).switchTo().newWindow(WindowType.WINDOW);
        Thread.sleep(Duration.ofSeconds(SECONDS));
        List<Long> firsts = new ArrayList<>();
        for (int load = 0; load < LOADS; load++) {
            browser.executeCdpCommand("Network.clearBrowserCache", Map.of());
            firsts.add(open());
            browser.get("about:blank");
            Thread.sleep(Duration.ofSeconds(5)); // else the server still has the last picture
        }
        System.out.printf("%,.0f cars; ms to the first picture, empty cache: %s%n", cars, firsts);
        show(3);
        Thread.sleep(Duration.ofMinutes(1)); // the JIT compiles the endpoint
        for (int round = 0; round < rounds; round++) {
            for (int pages : TURNS) {
                show(pages);
                measure(SIDES.get(pages), SECONDS);
            }
        }
        System.out.printf("%-12s %13s %8s %8s %8s %8s %11s%n", "", "mean tick, ms", "least", "median", "most",
                "longer", "requests/s");
        double closed = mean(ticks.get("closed"));
        ticks.forEach((side, millis) -> System.out.printf("%-12s %13.2f %8.2f %8.2f %8.2f %+6.1f %% %11.1f%n", side,
                mean(millis), Collections.min(millis), millis.stream().sorted().toList().get(millis.size() / 2),
                Collections.max(millis), 100 * (mean(millis) / closed - 1),
                requests.get(side) / millis.size()));
    }

    /** Returns the milliseconds from the start of the navigation to the picture. */
    private long open() {
        browser.get(city + "/actuator/kayui");
        return ((Number) browser.executeAsyncScript(FIRST_PICTURE)).longValue();
    }

    private void show(int pages) throws Exception {
        schedule("--other");
        int left = pages;
        for (String window : browser.getWindowHandles()) {
            browser.switchTo().window(window);
            if (left-- <= 0) {
                browser.get("about:blank");
            } else if (!browser.getCurrentUrl().startsWith(city)) {
                open();
            }
        }
        schedule("--idle");
        Thread.sleep(Duration.ofSeconds(3)); // a new page takes its second picture early
    }

    private static void schedule(String policy) throws Exception {
        for (ProcessHandle process : ProcessHandle.current().descendants().toList()) {
            new ProcessBuilder("chrt", "--all-tasks", policy, "--pid", "0", "" + process.pid()).start().waitFor();
        }
    }

    private void measure(String side, int seconds) throws Exception {
        double before = number(REQUESTS, "value");
        for (int second = 0; second < seconds; second++) {
            Thread.sleep(Duration.ofSeconds(1));
            ticks.computeIfAbsent(side, _ -> new ArrayList<>()).add(number(STATISTICS, "tickMillis"));
        }
        int own = seconds + 1;
        requests.merge(side, number(REQUESTS, "value") - before - own, Double::sum);
    }

    private double number(String path, String name) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(city + path)).build();
        String answer = http.send(request, BodyHandlers.ofString()).body();
        Matcher number = Pattern.compile("\"" + name + "\":([0-9.E]+)").matcher(answer);
        if (!number.find()) {
            throw new IOException(path + " lacks " + name + ": " + answer);
        }
        return Double.parseDouble(number.group(1));
    }

    private static double mean(List<Double> values) {
        return values.stream().mapToDouble(value -> value).average().orElseThrow();
    }
}
