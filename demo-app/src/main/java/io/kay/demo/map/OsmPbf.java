package io.kay.demo.map;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import crosby.binary.Fileformat.Blob;
import crosby.binary.Fileformat.BlobHeader;
import crosby.binary.Osmformat.DenseInfo;
import crosby.binary.Osmformat.DenseNodes;
import crosby.binary.Osmformat.HeaderBlock;
import crosby.binary.Osmformat.Info;
import crosby.binary.Osmformat.Node;
import crosby.binary.Osmformat.PrimitiveBlock;
import crosby.binary.Osmformat.PrimitiveGroup;
import crosby.binary.Osmformat.Way;

/**
 * OpenStreetMap PBF: blocks of protocol buffers, each compressed for itself. The blocks are taken apart here and not by
 * the library, which takes a file that was cut off for a whole one and believes any size that a file states.
 *
 * @see <a href="https://wiki.openstreetmap.org/wiki/PBF_Format">PBF Format</a>
 */
record OsmPbf(OsmFile file) implements OsmData {

    private static final int MAX_HEADER_BYTES = 64 << 10;
    private static final int MAX_BLOCK_BYTES = 32 << 20;
    private static final Set<String> FEATURES = Set.of("OsmSchema-V0.6", "DenseNodes");
    private static final double BILLION = 1e9;
    /** What osmium writes into a way for a node outside the extract. */
    private static final long NO_LOCATION = Integer.MAX_VALUE;

    /** Gets every block of ways and points. */
    @FunctionalInterface
    private interface Blocks {

        void next(PrimitiveBlock block);
    }

    @Override
    public void read(Consumer<OsmWay> ways, Consumer<OsmNode> nodes) {
        readBlocks(block -> {
            for (PrimitiveGroup group : block.getPrimitivegroupList()) {
                for (Way way : group.getWaysList()) {
                    ways.accept(way(way, block, nodes));
                }
                for (Node node : group.getNodesList()) {
                    nodes.accept(node(revision(node.getId(), node.getInfo()), node.getLat(), node.getLon(), block));
                }
                locate(group.getDense(), block, nodes);
            }
        });
    }

    private static Revision revision(long id, Info info) {
        return new Revision(id, Math.max(0, info.getVersion()), info.hasVisible() && !info.getVisible());
    }

    /** With the feature {@code LocationsOnWays} a way has the positions of its nodes, which may be left out. */
    private OsmWay way(Way way, PrimitiveBlock block, Consumer<OsmNode> nodes) {
        long[] ids = sums(way.getRefsList());
        long[] latitudes = sums(way.getLatList());
        long[] longitudes = sums(way.getLonList());
        for (int i = 0; i < latitudes.length; i++) {
            if (latitudes[i] != NO_LOCATION) {
                nodes.accept(node(new Revision(ids[i], 0, false), latitudes[i], longitudes[i], block));
            }
        }
        return new OsmWay(revision(way.getId(), way.getInfo()), ids, tags(way, block));
    }

    private static long[] sums(List<Long> deltas) {
        long[] sums = new long[deltas.size()];
        long sum = 0;
        for (int i = 0; i < sums.length; i++) {
            sum += deltas.get(i);
            sums[i] = sum;
        }
        return sums;
    }

    private static Map<String, String> tags(Way way, PrimitiveBlock block) {
        Map<String, String> tags = new HashMap<>();
        for (int i = 0; i < way.getKeysCount(); i++) {
            tags.put(text(block, way.getKeys(i)), text(block, way.getVals(i)));
        }
        return tags;
    }

    private static String text(PrimitiveBlock block, int index) {
        return block.getStringtable().getS(index).toStringUtf8();
    }

    private void locate(DenseNodes dense, PrimitiveBlock block, Consumer<OsmNode> nodes) {
        long[] ids = sums(dense.getIdList());
        long[] latitudes = sums(dense.getLatList());
        long[] longitudes = sums(dense.getLonList());
        DenseInfo info = dense.getDenseinfo();
        for (int i = 0; i < ids.length; i++) {
            int version = i < info.getVersionCount() ? Math.max(0, info.getVersion(i)) : 0;
            boolean deleted = i < info.getVisibleCount() && !info.getVisible(i);
            nodes.accept(node(new Revision(ids[i], version, deleted), latitudes[i], longitudes[i], block));
        }
    }

    private OsmNode node(Revision revision, long latitude, long longitude, PrimitiveBlock block) {
        if (revision.deleted()) {
            return new OsmNode(revision, Double.NaN, Double.NaN);
        }
        double size = block.getGranularity();
        return new OsmNode(revision, degrees(block.getLatOffset() + size * latitude, 90, revision.id()),
                degrees(block.getLonOffset() + size * longitude, 180, revision.id()));
    }

    private double degrees(double billionths, int max, long id) {
        double degrees = billionths / BILLION;
        if (Math.abs(degrees) <= max) {
            return degrees;
        }
        throw file.failure("has a point, " + id + ", whose position is not an angle within ±" + max);
    }

    private void readBlocks(Blocks blocks) {
        long position = 0;
        try (DataInputStream in = new DataInputStream(file.open())) {
            while (true) {
                byte[] length = in.readNBytes(Integer.BYTES);
                if (length.length == 0) {
                    return;
                }
                position += readBlock(in, ByteString.copyFrom(length), blocks);
            }
        } catch (EOFException e) {
            throw file.failure("is truncated in the block at byte " + position, e);
        } catch (InvalidProtocolBufferException | DataFormatException | IndexOutOfBoundsException e) {
            throw file.failure("is a damaged PBF file: the block at byte " + position + " is invalid", e);
        } catch (IOException e) {
            throw file.unreadable(e);
        }
    }

    /** Reads what follows the four bytes of its length; returns how many bytes the block has with them. */
    private int readBlock(DataInputStream in, ByteString length, Blocks blocks)
            throws IOException, DataFormatException {
        if (length.size() < Integer.BYTES) {
            throw new EOFException();
        }
        int headerBytes = size(length.asReadOnlyByteBuffer().getInt(), MAX_HEADER_BYTES);
        BlobHeader header = BlobHeader.parseFrom(exactly(headerBytes, in));
        int blobBytes = size(header.getDatasize(), MAX_BLOCK_BYTES);
        byte[] blob = exactly(blobBytes, in);
        if (header.getType().equals("OSMHeader")) {
            checkFeatures(HeaderBlock.parseFrom(data(Blob.parseFrom(blob))));
        } else if (header.getType().equals("OSMData")) {
            blocks.next(PrimitiveBlock.parseFrom(data(Blob.parseFrom(blob))));
        }
        return Integer.BYTES + headerBytes + blobBytes;
    }

    private static int size(int stated, int max) throws DataFormatException {
        if (stated < 0 || stated > max) {
            throw new DataFormatException("A block has " + stated + " bytes; the maximum is " + max);
        }
        return stated;
    }

    private static byte[] exactly(int bytes, DataInputStream in) throws IOException {
        byte[] read = in.readNBytes(bytes);
        if (read.length < bytes) {
            throw new EOFException();
        }
        return read;
    }

    private ByteString data(Blob blob) throws DataFormatException {
        return switch (blob.getDataCase()) {
            case RAW -> blob.getRaw();
            case ZLIB_DATA -> inflated(blob.getZlibData(), size(blob.getRawSize(), MAX_BLOCK_BYTES));
            default -> throw file.failure("is compressed by " + blob.getDataCase().name().replace("_DATA", "")
                    + ", which is not supported; write it with zlib");
        };
    }

    private static ByteString inflated(ByteString compressed, int size) throws DataFormatException {
        byte[] bytes = new byte[size];
        try (Inflater inflater = new Inflater()) {
            inflater.setInput(compressed.asReadOnlyByteBuffer());
            int filled = 0;
            while (filled < size) {
                int more = inflater.inflate(bytes, filled, size - filled);
                if (more == 0) {
                    throw new DataFormatException("Compressed data ends after " + filled + " of " + size + " bytes");
                }
                filled += more;
            }
        }
        return ByteString.copyFrom(bytes);
    }

    private void checkFeatures(HeaderBlock header) {
        List<String> unknown = header.getRequiredFeaturesList()
                .stream()
                .filter(feature -> !FEATURES.contains(feature))
                .toList();
        if (!unknown.isEmpty()) {
            throw file.failure("needs unsupported features: " + String.join(", ", unknown)
                    + "; write it without them");
        }
    }
}
