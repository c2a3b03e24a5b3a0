package io.kay.demo.map;

import java.util.Map;
import java.util.function.Consumer;

/** What an OpenStreetMap file says, read from front to back each time, without keeping it. */
sealed interface OsmData permits OsmXml, OsmPbf {

    /** Which version of which way or node an element is. The version is 0 if the file states none. */
    record Revision(long id, long version, boolean deleted) {}

    /** A way, with the ids of its nodes in order. */
    @SuppressWarnings("ArrayRecordComponent") // nobody compares these
    record OsmWay(Revision revision, long[] nodes, Map<String, String> tags) {}

    /** A node, in degrees within ±90 and ±180. Both are NaN if it is deleted. */
    record OsmNode(Revision revision, double latitude, double longitude) {}

    /**
     * Reads all ways and nodes. A position that a way states for one of its nodes counts as a node without a version.
     *
     * @throws MapFileException if the file is damaged, incomplete or cannot be read
     */
    void read(Consumer<OsmWay> ways, Consumer<OsmNode> nodes);
}
