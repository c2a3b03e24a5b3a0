package io.kay.demo.map;

import static javax.xml.stream.XMLStreamConstants.END_ELEMENT;
import static javax.xml.stream.XMLStreamConstants.START_ELEMENT;

import java.io.CharConversionException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

import org.jspecify.annotations.Nullable;

/**
 * OpenStreetMap XML. Document type declarations are refused: maps do not use them, and their entities can attack an XML
 * parser.
 */
record OsmXml(OsmFile file) implements OsmData {

    @Override
    public void read(Consumer<OsmWay> ways, Consumer<OsmNode> nodes) {
        parse((name, reader) -> {
            switch (name) {
                case "way" -> ways.accept(way(reader, nodes));
                case "node" -> nodes.accept(node(revision(number("id", reader), reader), reader));
                case "remark", "error" -> checkRemark(name, reader.getElementText());
                case "action" -> throw file.failure("is a diff of Overpass, not a map; query without diff or adiff");
                default -> {
                    // relations, bounds and notes say nothing about streets
                }
            }
        });
    }

    /** A server that fails in the middle of its answer says so there, and still ends the document properly. */
    private void checkRemark(String element, String text) {
        if (element.equals("error") || text.contains("error")) {
            throw file.failure("is incomplete, since the server reported \"" + text.strip().replaceAll("\\s+", " ")
                    + "\"; download it again, or a smaller area");
        }
    }

    /** JOSM marks what is deleted by {@code action}, a history by {@code visible}. */
    private Revision revision(long id, XMLStreamReader reader) {
        return new Revision(id, has("version", reader) ? Math.max(0, number("version", reader)) : 0,
                "delete".equals(reader.getAttributeValue(null, "action"))
                        || "false".equals(reader.getAttributeValue(null, "visible")));
    }

    private OsmNode node(Revision revision, XMLStreamReader reader) {
        return revision.deleted() ? new OsmNode(revision, Double.NaN, Double.NaN)
                : new OsmNode(revision, degrees("lat", 90, reader), degrees("lon", 180, reader));
    }

    private OsmWay way(XMLStreamReader reader, Consumer<OsmNode> nodes) throws XMLStreamException {
        Revision revision = revision(has("id", reader) ? number("id", reader) : 0, reader);
        long[] points = new long[16];
        int size = 0;
        Map<String, String> tags = new HashMap<>();
        int depth = 1;
        while (depth > 0) {
            int event = reader.next();
            if (event == END_ELEMENT) {
                depth--;
            } else if (event == START_ELEMENT) {
                depth++;
                if (reader.getLocalName().equals("nd")) {
                    points = size == points.length ? Arrays.copyOf(points, 2 * size) : points;
                    points[size++] = reference(reader, nodes);
                } else if (reader.getLocalName().equals("tag")) {
                    tags.put(attribute("k", reader), attribute("v", reader));
                }
            }
        }
        return new OsmWay(revision, Arrays.copyOf(points, size), tags);
    }

    /** With {@code out geom}, Overpass writes the position into the reference, and no nodes. */
    private long reference(XMLStreamReader reader, Consumer<OsmNode> nodes) {
        boolean located = has("lat", reader);
        if (located && !has("ref", reader)) {
            throw file.failure("has ways without the ids of their nodes; in Overpass, end the query with 'out geom;'");
        }
        long id = number("ref", reader);
        if (located) {
            nodes.accept(node(new Revision(id, 0, false), reader));
        }
        return id;
    }

    private static boolean has(String attribute, XMLStreamReader reader) {
        return reader.getAttributeValue(null, attribute) != null;
    }

    private String attribute(String name, XMLStreamReader reader) {
        @Nullable
        String value = reader.getAttributeValue(null, name);
        if (value == null) {
            throw failureAt(reader, "a <" + reader.getLocalName() + "> without " + name);
        }
        return value;
    }

    private long number(String name, XMLStreamReader reader) {
        String value = attribute(name, reader);
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException e) {
            throw failureAt(reader, "a <" + reader.getLocalName() + "> whose " + name + " is not a number");
        }
    }

    private double degrees(String name, double max, XMLStreamReader reader) {
        String value = attribute(name, reader);
        double degrees = Double.NaN;
        try {
            degrees = Double.parseDouble(value);
        } catch (NumberFormatException e) {
            // reported as any other value that is no angle
        }
        if (Math.abs(degrees) <= max) {
            return degrees;
        }
        throw failureAt(reader,
                "a <" + reader.getLocalName() + "> whose " + name + " is not an angle within ±" + (int) max);
    }

    /** Gets every element right below the root, with the reader at its start. */
    @FunctionalInterface
    private interface Elements {

        void next(String name, XMLStreamReader reader) throws XMLStreamException;
    }

    private void parse(Elements elements) {
        XMLStreamReader reader = null;
        try (InputStream in = file.open()) {
            reader = factory().createXMLStreamReader(new KeptOpen(in));
            parse(reader, elements);
            in.transferTo(OutputStream.nullOutputStream()); // the checksum of a compressed file is at its end
        } catch (IOException e) {
            throw file.unreadable(e);
        } catch (XMLStreamException e) {
            throw failureOf(e, reader);
        }
    }

    /** The parser closes what it reads at the end of the document. */
    private static final class KeptOpen extends FilterInputStream {

        KeptOpen(InputStream in) {
            super(in);
        }

        @Override
        public void close() {
            // the caller opened the file and closes it
        }
    }

    private static XMLInputFactory factory() {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        // The JDK counts each &amp; and &quot; against these limits. Without a DTD no entity can grow.
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
        factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
        return factory;
    }

    private void parse(XMLStreamReader reader, Elements elements) throws XMLStreamException {
        boolean inRoot = false;
        while (reader.hasNext()) {
            int event = reader.next();
            if (event == XMLStreamConstants.DTD) {
                throw file
                        .failure("has a document type declaration, as a web page has; an OpenStreetMap file has none");
            }
            if (event == START_ELEMENT) {
                String name = reader.getLocalName();
                if (inRoot) {
                    elements.next(name, reader);
                } else if (name.equals("osm")) {
                    inRoot = true;
                } else {
                    throw file.failure("is XML, but its root is <" + name + "> instead of <osm>");
                }
            }
        }
    }

    private MapFileException failureAt(XMLStreamReader reader, String problem) {
        return file.failure("has " + problem + " in line " + reader.getLocation().getLineNumber());
    }

    private MapFileException failureOf(XMLStreamException e, @Nullable XMLStreamReader reader) {
        int line = reader == null ? 1 : reader.getLocation().getLineNumber();
        if (e.getNestedException() instanceof CharConversionException) {
            return file.failure("is not an OpenStreetMap XML file, or is not in the encoding that it declares: line "
                    + line + " or later; save it as UTF-8", e);
        }
        if (e.getNestedException() instanceof IOException cause) {
            return file.unreadable(cause);
        }
        String message = String.valueOf(e.getMessage());
        String reason = message.replaceFirst("(?s)^.*\nMessage: ", "").replaceFirst("\\.$", "");
        return file.failure("is not an OpenStreetMap XML file, or is truncated: line " + line + ": " + reason, e);
    }
}
