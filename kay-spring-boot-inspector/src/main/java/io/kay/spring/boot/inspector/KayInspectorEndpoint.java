package io.kay.spring.boot.inspector;

import java.security.Principal;
import java.util.Objects;
import java.util.function.Supplier;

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
 */
@WebEndpoint(id = "kayui", defaultAccess = Access.READ_ONLY)
public class KayInspectorEndpoint {

    private static final EndpointId ID = EndpointId.of("kayui");
    private static final EndpointId DATA = EndpointId.of("kay");
    private static final EndpointId BROWSERS = EndpointId.of("kaybrowsers");

    /** Made from all endpoints, so after this one. */
    private final Supplier<PathMappedEndpoints> paths;
    private final EndpointAccessResolver access;
    private final boolean clustered;
    private final @Nullable String application;

    KayInspectorEndpoint(Supplier<PathMappedEndpoints> paths, EndpointAccessResolver access, boolean clustered,
            @Nullable String application) {
        this.paths = paths;
        this.access = access;
        this.clustered = clustered;
        this.application = application;
    }

    /**
     * What the page needs to begin. Addresses are relative to its files, so that they hold behind a proxy.
     *
     * @param application name of the application, if it has one
     * @param data address of the endpoint {@code kay}
     * @param browsers address of the endpoint {@code kaybrowsers}, if that is exposed
     * @param clustered whether the application is a machine of a cluster
     * @param writable whether the endpoint {@code kay} accepts changes
     * @param user who is signed in, if anybody
     */
    public record SettingsDescriptor(@Nullable String application, String data, @Nullable String browsers,
            boolean clustered, boolean writable, @Nullable String user) implements OperationResponseBody {}

    /**
     * {@return the settings of the page}
     *
     * @param securityContext who asks
     */
    @ReadOperation
    public SettingsDescriptor settings(SecurityContext securityContext) {
        Principal user = securityContext.getPrincipal();
        return new SettingsDescriptor(application, Objects.requireNonNull(relative(DATA)), relative(BROWSERS),
                clustered, isWritable(), user == null ? null : user.getName());
    }

    boolean isWritable() {
        return access.accessFor(DATA, Access.READ_ONLY) == Access.UNRESTRICTED;
    }

    /** Its path within the management context. */
    String path() {
        return Objects.requireNonNull(paths.get().getPath(ID));
    }

    private @Nullable String relative(EndpointId other) {
        String target = paths.get().getRootPath(other);
        String own = Objects.requireNonNull(paths.get().getRootPath(ID));
        return target == null ? null
                : "../".repeat(StringUtils.tokenizeToStringArray(own, "/").length)
                        + StringUtils.trimLeadingCharacter(target, '/');
    }
}
