package io.kay.demo.map;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.kay.demo.map.OsmData.OsmNode;
import io.kay.demo.map.OsmData.OsmWay;

/**
 * Reads a map from an OpenStreetMap file in two passes, so that only what is needed is kept: first the ways that
 * cars drive on, then the points of those ways, and the versions that replace them.
 */
public final class OsmReader {

    private static final String ATTRIBUTION = "© OpenStreetMap contributors";
    private static final double EARTH_RADIUS = 6_371_008.8;
    /** Degrees by which two roundings of one position differ at most. */
    private static final double ROUNDING = 1e-6;

    private OsmReader() {}

    /**
     * Reads a map.
     *
     * @throws MapFileException if the file is missing, damaged, no OpenStreetMap file, too large or without roads
     */
    public static CityMap read(Path file) {
        OsmFile source = new OsmFile(file);
        OsmData data = source.data();
        OsmWays found = new OsmWays(source);
        data.read(found::offer, _ -> {});
        Nodes nodes = new Nodes(source, found.nodeIds());
        data.read(found::supersede, nodes::locate);
        List<OsmWay> ways = found.current();
        nodes.project(ways);
        CityMap map = build(ways, nodes);
        if (map.roads() == 0) {
            throw source.failure("has no roads that cars can drive on" + whyNoRoads(ways, nodes));
        }
        return map;
    }

    private static String whyNoRoads(List<OsmWay> ways, Nodes nodes) {
        List<OsmWay> roads = ways.stream().filter(way -> new OsmTags(way.tags()).roadClass().isPresent()).toList();
        if (roads.isEmpty()) {
            return ": no way is tagged as a highway that is open to them";
        }
        if (roads.stream().allMatch(road -> nodes.known(road.nodes()).isEmpty())) {
            return ": the nodes of its ways are missing; in Overpass, end the query with 'out geom;'";
        }
        return ": all are one-way streets without a way back; use a file of a larger area";
    }

    private static CityMap build(List<OsmWay> ways, Nodes nodes) {
        MapBuilder builder = new MapBuilder(nodes.x, nodes.y);
        for (OsmWay way : ways) {
            for (int[] run : nodes.known(way.nodes())) {
                add(new OsmTags(way.tags()), run, nodes, builder);
            }
        }
        return builder.build(ATTRIBUTION);
    }

    private static void add(OsmTags tags, int[] run, Nodes nodes, MapBuilder builder) {
        tags.roadClass().ifPresentOrElse(roadClass -> {
            OsmTags.Direction direction = tags.direction();
            builder.add(new MapBuilder.Way(tags.name(), roadClass, tags.metresPerSecond(roadClass),
                    tags.lanes(roadClass), direction != OsmTags.Direction.BOTH,
                    direction == OsmTags.Direction.BACKWARD ? reversed(run) : run));
        }, () -> tags.scenery()
                .ifPresent(
                        kind -> builder.add(new Scenery(kind, tags.sceneryWidth(), nodes.line(run)))));
    }

    private static int[] reversed(int[] run) {
        int[] result = new int[run.length];
        for (int i = 0; i < run.length; i++) {
            result[i] = run[run.length - 1 - i];
        }
        return result;
    }

    /** The points of all ways, sorted by their ids. */
    private static final class Nodes {

        private final OsmFile file;
        private final long[] ids;
        private final long[] versions;
        private final double[] x;
        private final double[] y;
        /** OpenStreetMap cuts a road at the antimeridian, with a node on each side. One stands for both, by index. */
        private final Map<Integer, Integer> joined = new HashMap<>();

        Nodes(OsmFile file, long[] ids) {
            this.file = file;
            this.ids = ids;
            versions = new long[ids.length];
            x = new double[ids.length];
            y = new double[ids.length];
            Arrays.fill(versions, -1);
            Arrays.fill(x, Double.NaN);
        }

        void locate(OsmNode node) {
            int index = Arrays.binarySearch(ids, node.revision().id());
            long version = node.revision().version();
            if (index < 0 || version < versions[index]) {
                return;
            }
            if (version > versions[index] || node.revision().deleted()) {
                versions[index] = version;
                x[index] = node.longitude();
                y[index] = node.latitude();
            } else if (Math.hypot(x[index] - node.longitude(), y[index] - node.latitude()) > ROUNDING) {
                throw file.contradiction("node", ids[index]);
            }
        }

        /** The degrees that the ways cover; longitudes go beyond 180 if they lie around the antimeridian. */
        private Bounds extent(List<OsmWay> ways) {
            Bounds plain = Bounds.NOTHING;
            Bounds wrapped = Bounds.NOTHING;
            for (OsmWay way : ways) {
                for (long id : way.nodes()) {
                    int i = Arrays.binarySearch(ids, id);
                    if (!Double.isNaN(x[i])) {
                        plain = plain.with(x[i], y[i]);
                        wrapped = wrapped.with(x[i] < 0 ? x[i] + 360 : x[i], y[i]);
                    }
                }
            }
            return plain.east() - plain.west() > 180 ? wrapped : plain;
        }

        private void joinAtAntimeridian() {
            Map<Double, Integer> byLatitude = new HashMap<>();
            for (int i = 0; i < ids.length; i++) {
                Integer first = Math.abs(x[i]) >= 180 - ROUNDING ? byLatitude.putIfAbsent(y[i], i) : null;
                if (first != null) {
                    joined.put(i, first);
                }
            }
        }

        /** Turns degrees into metres around the middle: an equirectangular projection, good for a city or a valley. */
        void project(List<OsmWay> ways) {
            joinAtAntimeridian();
            Bounds degrees = extent(ways);
            double longitude = (degrees.west() + degrees.east()) / 2;
            double latitude = (degrees.south() + degrees.north()) / 2;
            double shrink = Math.cos(Math.toRadians(latitude));
            for (int i = 0; i < ids.length; i++) {
                x[i] = EARTH_RADIUS * Math.toRadians(Math.IEEEremainder(x[i] - longitude, 360)) * shrink;
                y[i] = EARTH_RADIUS * Math.toRadians(y[i] - latitude);
            }
        }

        /** The parts of a way whose points are in the file: extracts cut ways off at their border. */
        List<int[]> known(long[] way) {
            List<int[]> runs = new ArrayList<>();
            int[] run = new int[way.length];
            int size = 0;
            for (int i = 0; i <= way.length; i++) {
                int index = i == way.length ? -1 : Arrays.binarySearch(ids, way[i]);
                index = joined.getOrDefault(index, index);
                if (index >= 0 && !Double.isNaN(x[index])) {
                    if (size == 0 || run[size - 1] != index) {
                        run[size++] = index;
                    }
                } else {
                    if (size > 1) {
                        runs.add(Arrays.copyOf(run, size));
                    }
                    size = 0;
                }
            }
            return runs;
        }

        Polyline line(int[] run) {
            float[] xy = new float[2 * run.length];
            for (int i = 0; i < run.length; i++) {
                xy[2 * i] = (float) x[run[i]];
                xy[2 * i + 1] = (float) y[run[i]];
            }
            return new Polyline(xy);
        }
    }
}
