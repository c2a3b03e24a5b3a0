package io.kay.spring.boot.inspector;

import java.security.Principal;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.util.StringUtils;

/**
 * The inspector at {@code /actuator/kayui}. As an endpoint it has actuator's port, path, exposure and security. A
 * request for JSON gets the settings of the page, any other the page itself.
 *
 * <p><b>Keyboard.</b> Tab reaches every control, and {@code /} the condition. In the picture, the arrows move a cursor
 * whose slot and value are read aloud; with Shift they move it by 20. Enter opens the instance, {@code +} and {@code -}
 * zoom, and {@code 0} shows all. Population, distribution and flow also come as tables. The theme follows the system
 * until the viewer chooses one. With {@code prefers-reduced-motion}, all but an open instance changes at most every
 * five seconds.
 *
 * <p><b>Searching.</b> <i>Find</i> without a condition lists all instances. <i>Columns</i> chooses the fields, also for
 * exports, and <i>CSV for Excel</i> has the decimal sign of the browser's locale. A click on a bar of the distribution
 * finds its instances. <i>Groups</i> has the 100 groups with the most instances. In a cluster, <i>show</i> in the
 * header narrows the page to one domain.
 *
 * <p><b>An open instance</b> stays open when its domain moves to another machine. If it dies and is born anew
 * elsewhere, <i>follow</i> finds it again, by its key or by a field whose value only it has. Its log says where
 * messages may be missing. Over HTTP/1.1, each visible page with an open instance holds one of a browser's six
 * connections.
 *
 * <p><b>Values.</b> An id reads as the key of its instance, unless there is none, the key is masked or the instance has
 * died. {@code Id.none()} reads <i>none</i>, where the endpoint and exports write {@code 0.0.0.0}. A {@code KeyAddress}
 * reads as its key, without a link. A decimal or a {@code long} has all its digits, and a list or map shows its first
 * 100 entries. Times are in the zone that the header states. In messages and evidence, the page recognises ids and
 * times by their form, so a text of such a form reads like one, and the decimal {@code 2.0} reads {@code 2}. A rounded
 * sum or mean is marked, and has all its digits as a tooltip.
 *
 * <p><b>The picture.</b> <i>across</i> sorts the instances by a field, and with <i>up</i> they are placed at two
 * fields, where they may cover each other. Up to 200 matches get a ring, and a ranking draws up to 100 instances as
 * dots. Picture and histogram know a value to one part in 254 of their range. The range lags by one picture and leaves
 * out outliers; an end that holds some is marked. Beyond 10,000 instances, the percentiles come from a sample. Where
 * instances outnumber the screen's pixels, colours are averaged until the viewer zooms. Colour, place and matches are
 * read one after the other, so they can disagree for an instance that changes quickly. The browser needs about 15 bytes
 * for each instance.
 *
 * <p><b>Cost.</b> The overview, a type, flow, handlers and dead letters need sampling, which ends a minute later. A
 * picture is renewed every 1 to 16 seconds, the more rarely the more it costs. Tables of instances, groups and due
 * times are renewed every 2 seconds, and from 20,000 instances on every 16; <i>Find</i> renews them at once. Beyond
 * 100,000 instances, the list of large ones waits for a click. <i>Pause page</i> stops all requests.
 *
 * <p><b>Security.</b> The page sends Spring Security's CSRF token, also with {@code csrf.spa()}, and works behind a
 * proxy's prefix. Its Content Security Policy allows no other host, no inline script or style, and no markup from
 * strings. No other page may embed it, unless {@code management.endpoint.kayui.frame-ancestors} lists that origin.
 */
@WebEndpoint(id = "kayui", defaultAccess = Access.READ_ONLY)
public class KayInspectorEndpoint {

    private static final EndpointId ID = EndpointId.of("kayui");
    private static final EndpointId DATA = EndpointId.of("kay");
    private static final EndpointId EVENTS = EndpointId.of("kayevents");

    /** Made from all endpoints, so after this one. */
    private final Supplier<PathMappedEndpoints> paths;
    private final EndpointAccessResolver access;
    private final @Nullable String application;

    KayInspectorEndpoint(Supplier<PathMappedEndpoints> paths, EndpointAccessResolver access,
            @Nullable String application) {
        this.paths = paths;
        this.access = access;
        this.application = application;
    }

    /**
     * What the page needs to begin.
     *
     * @param application name of the application, if it has one
     * @param data address of the endpoint {@code kay}, relative to the page's files so that it holds behind a proxy
     * @param user who is signed in, if anybody
     */
    public record SettingsDescriptor(@Nullable String application, String data, @Nullable String user)
            implements OperationResponseBody {}

    /**
     * {@return the settings of the page}
     *
     * <p>{@code GET kayui}: Serves the inspector, whose files lie below this path. A request for JSON gets its
     * settings.
     *
     * @param securityContext who asks
     */
    @ReadOperation
    public SettingsDescriptor settings(SecurityContext securityContext) {
        Principal user = securityContext.getPrincipal();
        return new SettingsDescriptor(application, address(ID, DATA), user == null ? null : user.getName());
    }

    /** Whether the page can change anything, at either endpoint. */
    boolean isWritable() {
        return Stream.of(DATA, EVENTS).anyMatch(id -> access.accessFor(id, Access.READ_ONLY) == Access.UNRESTRICTED);
    }

    /** The address of {@code kayevents} from below {@code kay}; {@code unexposed}; or empty without kay-events. */
    String eventsAddress(boolean hasEvents) {
        return paths.get().getRootPath(EVENTS) != null ? address(DATA, EVENTS) : hasEvents ? "unexposed" : "";
    }

    /** Its path within the management context. */
    String path() {
        return Objects.requireNonNull(paths.get().getPath(ID));
    }

    private String address(EndpointId from, EndpointId to) {
        String own = Objects.requireNonNull(paths.get().getRootPath(from));
        String data = Objects.requireNonNull(paths.get().getRootPath(to));
        return "../".repeat(StringUtils.tokenizeToStringArray(own, "/").length)
                + StringUtils.trimLeadingCharacter(data, '/');
    }
}
