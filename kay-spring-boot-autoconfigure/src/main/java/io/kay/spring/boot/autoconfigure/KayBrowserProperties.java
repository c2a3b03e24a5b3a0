package io.kay.spring.boot.autoconfigure;

import java.net.URI;
import java.time.Duration;
import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;

import io.kay.spring.boot.browser.BrowserSettings;

/**
 * Properties of the gateway for pages of browsers. They validate themselves, as {@link KayProperties} do.
 *
 * @param enabled Whether pages can join the actor system. Spring MVC needs spring-boot-starter-websocket.
 * @param path Path of the WebSocket, below the context path.
 * @param allowedOrigins Origins of other sites whose pages may connect, such as https://app.example.com.
 * @param requireAuthentication Whether a user must be signed in to connect. Without Spring Security, the start warns
 *     until you set it.
 * @param tickets Whether pages may name their user with a ticket, for applications without cookies. They get it by a
 *     POST to /ticket below the path.
 * @param pages Most pages at a time, up to 8000.
 * @param pagesPerPrincipal Most pages of one user.
 * @param pagesPerAddress Most pages from one address whose users are not signed in.
 * @param newPagesPerMinute Most pages that one user may open in a minute, or one address if nobody is signed in.
 * @param queueLimit How much may wait for one page, 64KB to 1GB. A page that reads too slowly is closed.
 * @param memory How much may wait for all pages, at least the queue limit. Beyond it, the page furthest behind is
 *     closed.
 * @param messagesPerSecond Most messages of one page in a second, on average. Twice as many may come at once.
 * @param bytesPerSecond Most bytes of one page in a second, on average, 64KB or more.
 * @param asks Most unanswered questions of one page.
 * @param helloTimeout How long a new connection may take to say who it is, up to 1h.
 * @param ping Silence after which server and page ping each other, up to 1h. After twice that time, the connection
 *     counts as broken.
 * @param grace How long a page may take to reconnect, 0 to 1m. Meanwhile it counts as a page.
 * @param maxAge Time after which a page must connect again, so that its user is checked.
 * @param sessionCheck Time between two checks that the HTTP sessions of pages still exist, up to 1h. Each check reads
 *     every such session from its store.
 */
@ConfigurationProperties("kay.browser")
record KayBrowserProperties(@DefaultValue("false") boolean enabled, @DefaultValue("/kay/browser") String path,
        @DefaultValue List<String> allowedOrigins, @DefaultValue("true") boolean requireAuthentication,
        @DefaultValue("false") boolean tickets, @DefaultValue("1000") int pages,
        @DefaultValue("20") int pagesPerPrincipal,
        @DefaultValue("50") int pagesPerAddress, @DefaultValue("60") int newPagesPerMinute,
        @DefaultValue("4MB") DataSize queueLimit, @DefaultValue("256MB") DataSize memory,
        @DefaultValue("1000") int messagesPerSecond,
        @DefaultValue("1MB") DataSize bytesPerSecond, @DefaultValue("256") int asks,
        @DefaultValue("5s") Duration helloTimeout, @DefaultValue("20s") Duration ping,
        @DefaultValue("10s") Duration grace, @DefaultValue("8h") Duration maxAge,
        @DefaultValue("5s") Duration sessionCheck) implements Validator {

    private static final int MOST_PAGES = 8000;
    /** So that a page can send it. */
    private static final DataSize LARGEST_FRAME = DataSize.ofKilobytes(64);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration YEAR = Duration.ofDays(365);

    @Override
    public boolean supports(Class<?> type) {
        return type == KayBrowserProperties.class;
    }

    @Override
    public void validate(Object target, Errors errors) {
        ((KayBrowserProperties) target).validate(new Ranges(errors));
    }

    private void validate(Ranges ranges) {
        ranges.check("path", path.matches("/[\\w./-]*"), "must begin with a slash and contain no pattern");
        ranges.check("allowed-origins", allowedOrigins.stream().allMatch(KayBrowserProperties::isOrigin),
                "must each be an origin such as https://app.example.com; \"*\" would let any site act as the user");
        ranges.check("pages", pages >= 1 && pages <= MOST_PAGES, "must be 1 to " + MOST_PAGES);
        ranges.check("pages-per-principal", pagesPerPrincipal >= 1, "must be 1 or more");
        ranges.check("pages-per-address", pagesPerAddress >= 1, "must be 1 or more");
        ranges.check("new-pages-per-minute", newPagesPerMinute >= 1, "must be 1 or more");
        ranges.check("queue-limit",
                queueLimit.compareTo(LARGEST_FRAME) >= 0 && queueLimit.compareTo(DataSize.ofGigabytes(1)) <= 0,
                "must be 64KB to 1GB");
        ranges.check("memory", memory.compareTo(queueLimit) >= 0, "must be at least kay.browser.queue-limit");
        ranges.check("messages-per-second", messagesPerSecond >= 1, "must be 1 or more");
        ranges.check("bytes-per-second", bytesPerSecond.compareTo(LARGEST_FRAME) >= 0, "must be 64KB or more");
        ranges.check("asks", asks >= 1, "must be 1 or more");
        ranges.check("hello-timeout", isUpTo(helloTimeout, HOUR), "must be more than 0, up to 1h");
        ranges.check("ping", isUpTo(ping, HOUR), "must be more than 0, up to 1h");
        ranges.check("grace", !grace.isNegative() && grace.compareTo(MINUTE) <= 0, "must be 0 to 1m");
        ranges.check("max-age", isUpTo(maxAge, YEAR), "must be more than 0, up to 365d");
        ranges.check("session-check", isUpTo(sessionCheck, HOUR), "must be more than 0, up to 1h");
    }

    private static boolean isOrigin(String text) {
        try {
            URI origin = URI.create(text);
            return origin.getScheme() != null && origin.getHost() != null && origin.getRawPath().isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean isUpTo(Duration value, Duration most) {
        return value.isPositive() && value.compareTo(most) <= 0;
    }

    BrowserSettings settings() {
        return new BrowserSettings(requireAuthentication, tickets, pages, pagesPerPrincipal, pagesPerAddress,
                newPagesPerMinute, queueLimit.toBytes(), memory.toBytes(),
                messagesPerSecond, bytesPerSecond.toBytes(), asks, helloTimeout, ping,
                grace, maxAge);
    }
}
