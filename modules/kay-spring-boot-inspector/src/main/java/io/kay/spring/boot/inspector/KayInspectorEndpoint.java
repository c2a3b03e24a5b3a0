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

import io.kay.api.Internal;

/**
 * The inspector at {@code /actuator/kayui}. As an endpoint it has actuator's port, path, exposure and security. A
 * request for JSON gets the settings of the page, any other the page itself.
 *
 * <p>The package {@code io.kay.spring.boot.actuate.endpoint} describes how the page behaves.
 */
@WebEndpoint(id = "kayui", defaultAccess = Access.READ_ONLY)
@Internal
public class KayInspectorEndpoint {

    static final EndpointId EVENTS = EndpointId.of("kayevents");
    static final EndpointId RUNS = EndpointId.of("kayruns");

    private static final EndpointId ID = EndpointId.of("kayui");
    private static final EndpointId DATA = EndpointId.of("kay");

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

    /** Whether the page can change anything, at any endpoint. */
    boolean isWritable() {
        return Stream.of(DATA, EVENTS, RUNS)
                .anyMatch(id -> access.accessFor(id, Access.READ_ONLY) == Access.UNRESTRICTED);
    }

    /** The address of a module's endpoint from below {@code kay}; {@code unexposed}; or empty without the module. */
    String address(EndpointId endpoint, boolean hasModule) {
        return paths.get().getRootPath(endpoint) != null ? address(DATA, endpoint) : hasModule ? "unexposed" : "";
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
