package io.kay.city;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Applications that the tests of a process share, as each start takes a second. Spring Boot ends them with the JVM. */
public final class SharedApplications {

    private static final int FIRST_DOMAIN = 4000;
    private static final Map<List<?>, Object> STARTED = new HashMap<>();

    private SharedApplications() {}

    /** The start gets properties that keep its ids and its threads apart from those of other tests. */
    public static synchronized <A> A of(Class<A> type, Object settings, Function<String[], A> start) {
        int domain = FIRST_DOMAIN + STARTED.size();
        return type.cast(STARTED.computeIfAbsent(List.of(type, settings),
                _ -> start.apply(new String[] {"kay.domain=" + domain, "kay.name=shared" + domain})));
    }

    public static synchronized boolean has(Object application) {
        return STARTED.containsValue(application);
    }
}
