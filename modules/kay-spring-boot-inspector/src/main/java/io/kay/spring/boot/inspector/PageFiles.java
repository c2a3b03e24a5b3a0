package io.kay.spring.boot.inspector;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.io.support.ResourcePatternResolver;
import org.springframework.http.HttpHeaders;
import org.springframework.util.DigestUtils;
import org.springframework.util.StringUtils;
import org.springframework.web.util.HtmlUtils;

/** The files of the page with their headers. All are read at the start, so no request names a resource. */
final class PageFiles {

    private static final String FOLDER = "classpath:io/kay/spring/boot/inspector/page/";
    private static final String LIT = "classpath*:META-INF/resources/webjars/lit-html/*/lit-html.js";
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; base-uri 'none'; form-action 'none'; require-trusted-types-for 'script';"
            + " trusted-types lit-html; frame-ancestors ";
    private static final Map<String, String> MEDIA_TYPES =
            Map.of("js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

    private final String root;
    private final String policy;
    private final String index;
    private final Map<String, File> byPath = new HashMap<>();

    /** A response. */
    record File(HttpHeaders headers, String text) {}

    /** What Spring Security wants in a request that changes something. */
    record Csrf(String header, String token) {

        static final Csrf NONE = new Csrf("", "");
    }

    PageFiles(String root, List<String> frameAncestors, String events, String runs) throws IOException {
        this.root = root;
        policy = POLICY + (frameAncestors.isEmpty() ? "'none'" : String.join(" ", frameAncestors));
        ResourcePatternResolver resources = new PathMatchingResourcePatternResolver(PageFiles.class.getClassLoader());
        index = resources.getResource(FOLDER + "index.html")
                .getContentAsString(UTF_8)
                .replace("{events}", HtmlUtils.htmlEscape(events))
                .replace("{runs}", HtmlUtils.htmlEscape(runs));
        for (String folder : List.of("", "views/", "population/")) {
            add(folder, resources.getResources(FOLDER + folder + "*.*"));
        }
        add("", resources.getResources(LIT));
    }

    private void add(String folder, Resource[] resources) throws IOException {
        for (Resource resource : resources) {
            String name = Objects.requireNonNull(resource.getFilename());
            String type = MEDIA_TYPES.get(StringUtils.getFilenameExtension(name));
            if (type != null) {
                byte[] content = resource.getContentAsByteArray();
                HttpHeaders headers = headers(type, "no-cache");
                // weak, as Tomcat compresses nothing that has a strong one
                headers.setETag("W/\"" + DigestUtils.md5DigestAsHex(content) + "\"");
                byPath.put(root + "/" + folder + name, new File(headers, new String(content, UTF_8)));
            }
        }
    }

    /** Whether a request is for the page itself. One for JSON is left to the endpoint. */
    boolean isIndex(String path, @Nullable String accept) {
        return path.startsWith(root) && (path.equals(root) || path.equals(root + "/"))
                && (accept == null || !accept.contains("json") || accept.contains("text/html"));
    }

    /** It names its files by relative addresses, which hold behind any proxy. */
    File index(String path, Csrf csrf) {
        String files = path.endsWith("/") ? "." : root.substring(root.lastIndexOf('/') + 1);
        return new File(headers("text/html", "no-store"),
                index.replace("{files}", HtmlUtils.htmlEscape(files))
                        .replace("{csrf-header}", HtmlUtils.htmlEscape(csrf.header()))
                        .replace("{csrf-token}", HtmlUtils.htmlEscape(csrf.token())));
    }

    @Nullable
    File file(String path) {
        return byPath.get(path);
    }

    private HttpHeaders headers(String mediaType, String cacheControl) {
        HttpHeaders headers = new HttpHeaders();
        headers.set(HttpHeaders.CONTENT_TYPE, mediaType + ";charset=UTF-8");
        headers.setCacheControl(cacheControl);
        headers.set("Content-Security-Policy", policy);
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Referrer-Policy", "same-origin");
        return headers;
    }
}
