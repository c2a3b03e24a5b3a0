package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.awaitility.core.ConditionFactory;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.springframework.core.io.ClassPathResource;

/** The inspector of one pod in Debian's headless Chromium. The page changes by itself, so each step is repeated. */
final class Inspector implements AutoCloseable {

    private static final ConditionFactory PATIENTLY =
            EVENTUALLY.pollInterval(Duration.ofMillis(250)).ignoreExceptionsInstanceOf(WebDriverException.class);

    private final ChromeDriver driver = new ChromeDriver(
            new ChromeDriverService.Builder().usingDriverExecutable(new File("/usr/bin/chromedriver")).build(),
            new ChromeOptions().setBinary("/usr/bin/chromium")
                    .addArguments("--headless=new", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage",
                            "--disable-background-networking", "--window-size=1440,1040"));

    void open(String pod) throws IOException {
        driver.manage().timeouts().scriptTimeout(Duration.ofMinutes(2));
        PATIENTLY.untilAsserted(() -> {
            driver.get(pod + "/actuator/kayui");
            driver.findElement(By.tagName("main"));
        });
        driver.executeScript(new ClassPathResource("axe.min.js").getContentAsString(StandardCharsets.UTF_8));
    }

    String text(String selector) {
        return driver.findElement(By.cssSelector(selector)).getText().replaceAll("\\s+", " ");
    }

    void shows(String selector, String... texts) {
        PATIENTLY.untilAsserted(() -> assertThat(text(selector)).as(() -> text("body")).contains(texts));
    }

    /** Follows the first link, or presses the first button, whose text begins so. */
    void choose(String text) {
        type(By.xpath("(//a|//button)[starts-with(normalize-space(), '" + text + "')]"), Keys.ENTER);
    }

    void enter(String field, String text) {
        type(By.id(field), Keys.chord(Keys.CONTROL, "a"), text, Keys.ENTER);
    }

    void upload(Path file) {
        type(By.cssSelector("input[type=file]"), file.toString());
    }

    void pick(String label, String option) {
        type(By.xpath("//label[starts-with(normalize-space(), '" + label + "')]//select"), option);
    }

    private void type(By element, CharSequence... keys) {
        PATIENTLY.untilAsserted(() -> driver.findElement(element).sendKeys(keys));
    }

    /** Lets axe check both themes, and leaves their screenshots in {@code target/screenshots}. */
    void assertAccessible(String view) throws IOException {
        PATIENTLY.until(() -> driver.findElements(By.cssSelector("[aria-busy]")).isEmpty());
        pressInHeader("Pause page");
        for (int theme = 0; theme < 2; theme++) {
            pressInHeader("◐");
            String name = view + "-" + driver.executeScript("return document.documentElement.dataset.theme");
            Files.write(Files.createDirectories(Path.of("target/screenshots")).resolve(name + ".png"),
                    driver.getScreenshotAs(OutputType.BYTES));
            assertThat((List<?>) driver.executeScript("return axe.run({preload: false}).then(found =>"
                    + " found.violations.map(one => one.id + ': ' + one.nodes[0].html))")).as(name).isEmpty();
        }
        pressInHeader("Resume page");
    }

    private void pressInHeader(String text) {
        driver.executeScript("arguments[0].click()",
                driver.findElement(By.xpath("//header//button[normalize-space()='" + text + "']")));
    }

    @Override
    public void close() {
        driver.quit();
    }
}
