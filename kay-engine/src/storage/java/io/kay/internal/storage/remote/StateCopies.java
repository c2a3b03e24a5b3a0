package io.kay.internal.storage.remote;

import java.nio.file.Path;
import java.util.List;

import io.kay.SnapshotException;

/**
 * The copies of one domain's state from before upgrades that dropped values. Only its owner uses them, by one thread at
 * a time. All methods block, and throw a {@link SnapshotException} if they fail. They may be repeated.
 */
public interface StateCopies {

    /** The folder of a snapshot directory, or of an export, that has a folder for each copy. */
    String FOLDER = "before-upgrade";

    /** {@return the names of the complete copies} Removes what a crash has left of others. */
    List<String> open();

    /**
     * Makes a durable copy. It replaces one with the same name.
     *
     * @param name of the copy
     * @param files of the domain's snapshot directory
     */
    void keep(String name, List<Path> files);

    /**
     * {@return whether a copy has a snapshot} One that cannot be read has none.
     *
     * @param name of the copy
     * @param snapshot the name of the snapshot's folder
     */
    boolean has(String name, String snapshot);

    /**
     * Deletes a copy, if it exists.
     *
     * @param name of the copy
     * @param pace gets a step for each part of it
     */
    void remove(String name, Pace pace);

    /**
     * {@return where an operator finds a copy, for the log}
     *
     * @param name of the copy
     */
    String place(String name);
}
