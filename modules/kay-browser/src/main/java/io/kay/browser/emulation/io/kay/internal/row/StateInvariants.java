package io.kay.browser.emulation.io.kay.internal.row;

import java.lang.foreign.MemorySegment;

import io.kay.internal.row.Elements;
import io.kay.internal.row.StateField;

/** Checks nothing. TeaVM takes assertions to be enabled, so each page would download and run those of the engine. */
final class StateInvariants {

    private StateInvariants() {}

    static boolean areChecked() {
        return false;
    }

    static void require(boolean holds, String invariant) {}

    static boolean isSoundPath(Elements pages, int index) {
        return true;
    }

    static boolean isSoundLeaf(Elements pages, int leaf) {
        return true;
    }

    static boolean areSoundSlots(MemorySegment tail, long page, int bytes, int index) {
        return true;
    }

    static boolean endsWithZero(MemorySegment row, StateField field) {
        return true;
    }
}
