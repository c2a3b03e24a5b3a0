package io.kay.demo.city;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

import io.kay.demo.map.MapFileException;

/** Says what to do when the map file cannot be used. */
class MapFileFailureAnalyzer extends AbstractFailureAnalyzer<MapFileException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, MapFileException cause) {
        return new FailureAnalysis(
                "The map file " + cause.file() + ", set by city.map, " + cause.problem() + ".",
                "Set city.map to the path of a complete OpenStreetMap file: XML (.osm) or PBF (.osm.pbf), plain or "
                        + "packed by gzip, bzip2 or zip. Remove city.map to get a generated city.",
                cause);
    }
}
