package io.kay.upgrade;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.time.zone.ZoneRulesProvider;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/** A time zone whose rules a test can change, as an update of the JDK does. */
final class ChangingZone extends ZoneRulesProvider {

    private static final String ID = "Example/Coast";
    private static final ChangingZone PROVIDER = new ChangingZone();

    static {
        registerProvider(PROVIDER);
    }

    private volatile ZoneRules rules = ZoneRules.of(ZoneOffset.UTC);

    private ChangingZone() {}

    /** Gives the zone another offset. */
    static ZoneId at(int hours) {
        PROVIDER.rules = ZoneRules.of(ZoneOffset.ofHours(hours));
        return ZoneId.of(ID);
    }

    @Override
    protected Set<String> provideZoneIds() {
        return Set.of(ID);
    }

    @Override
    protected @Nullable ZoneRules provideRules(String id, boolean forCaching) {
        return forCaching ? null : rules;
    }

    @Override
    protected NavigableMap<String, ZoneRules> provideVersions(String id) {
        return new TreeMap<>(Map.of("1", rules));
    }
}
