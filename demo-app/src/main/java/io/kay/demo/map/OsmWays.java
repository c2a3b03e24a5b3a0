package io.kay.demo.map;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.kay.demo.map.OsmData.OsmWay;
import io.kay.demo.map.OsmData.Revision;

/**
 * The roads and the scenery of a file. A history has several versions of a way, and merged extracts have it twice or
 * in pieces; only the newest version counts, once.
 */
final class OsmWays {

    private static final int MAX_POINTS = 2_000_000;

    private final OsmFile file;
    private final Map<Long, List<OsmWay>> byId = new LinkedHashMap<>();
    private int points;

    OsmWays(OsmFile file) {
        this.file = file;
    }

    /** Keeps a way if it is a road or scenery. */
    void offer(OsmWay way) {
        OsmTags tags = new OsmTags(way.tags());
        if (tags.roadClass().isPresent() || tags.scenery().isPresent()) {
            points += Math.max(1, way.nodes().length);
            if (points > MAX_POINTS) {
                throw file
                        .failure("has more than " + MAX_POINTS + " points on its roads; use a file of a smaller area");
            }
            byId.computeIfAbsent(way.revision().id(), _ -> new ArrayList<>(1)).add(way);
        }
    }

    /** The sorted ids of the nodes of all ways that are kept. */
    long[] nodeIds() {
        return byId.values()
                .stream()
                .flatMap(List::stream)
                .flatMapToLong(way -> Arrays.stream(way.nodes()))
                .sorted()
                .distinct()
                .toArray();
    }

    /** Drops what a way replaces or deletes. Comes after all offers, since versions may be in any order. */
    void supersede(OsmWay way) {
        Revision other = way.revision();
        List<OsmWay> versions = byId.get(other.id());
        if (versions != null) {
            versions.removeIf(kept -> kept.revision().version() < other.version()
                    || (other.deleted() && kept.revision().version() == other.version()));
        }
    }

    /**
     * The ways that count, in the order of the file.
     *
     * @throws MapFileException if copies of a way contradict each other
     */
    List<OsmWay> current() {
        return byId.values().stream().flatMap(copies -> pieces(copies).stream()).toList();
    }

    private List<OsmWay> pieces(List<OsmWay> copies) {
        if (copies.size() == 1) {
            return copies;
        }
        List<OsmWay> pieces = new ArrayList<>();
        Set<Segment> covered = new HashSet<>();
        for (OsmWay copy : copies) {
            List<Segment> segments = segments(copy.nodes());
            if (segments.stream().noneMatch(covered::contains)) {
                covered.addAll(segments);
                pieces.add(copy);
            } else if (pieces.stream().noneMatch(piece -> same(piece, copy))) {
                throw file.contradiction("way", copy.revision().id());
            }
        }
        return pieces;
    }

    private static boolean same(OsmWay one, OsmWay other) {
        return Arrays.equals(one.nodes(), other.nodes()) && one.tags().equals(other.tags());
    }

    private record Segment(long lowerNode, long higherNode) {}

    private static List<Segment> segments(long[] nodes) {
        List<Segment> segments = new ArrayList<>();
        for (int i = 1; i < nodes.length; i++) {
            segments.add(new Segment(Math.min(nodes[i - 1], nodes[i]), Math.max(nodes[i - 1], nodes[i])));
        }
        return segments;
    }
}
