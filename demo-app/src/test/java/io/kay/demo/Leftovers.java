package io.kay.demo;

import java.util.List;

/**
 * What pages could leave in a city.
 *
 * @param descriptors files and sockets that the process has open
 * @param threads those of the system; each page has a virtual one, which knows its connection
 * @param connections objects in the heap
 * @param watchers subscriptions of tiles
 * @param known visitors who have pointed somewhere
 */
record Leftovers(double descriptors, double threads, long connections, int watchers, int known) {

    /** A process opens some files, and starts some threads, when it first needs them. */
    private static final int FEW = 20;

    static Leftovers of(CityProcess city) {
        return new Leftovers(metric(city, "process.files.open"), metric(city, "jvm.threads.live"),
                city.instances("io.kay.gateway.BrowserConnection"),
                state(city, "Tile", "watchers.*").size(), state(city, "Visitors", "known[*]").size());
    }

    /** Whether many pages have left nothing since. */
    boolean areWithin(Leftovers before) {
        return descriptors <= before.descriptors + FEW && threads <= before.threads + FEW
                && connections <= before.connections
                && watchers <= before.watchers && known <= before.known;
    }

    private static double metric(CityProcess city, String name) {
        return city.client().get("/actuator/metrics/" + name).number("$.measurements[0].value");
    }

    /** Of the first thousand instances. The tiles after them are smaller than those that the pages watch. */
    private static List<Object> state(CityProcess city, String type, String path) {
        return city.client()
                .get("/actuator/kay/types/" + type + "/instances?limit=1000")
                .get("$.instances[*].state." + path);
    }
}
