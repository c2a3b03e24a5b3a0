package io.kay.internal.row;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.FaultyClasses.Change;

/** Each assertion of the structures in a row finds a mistake that is planted in the bytecode of the engine. */
class PlantedStateFaultsTest {

    @Test
    void withoutAFaultAllInvariantsHold() {
        new StateWorkload().run();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PageTree#splice            | recount     |             | the nodes above an element
            PageTree#splice            | move        |             | the nodes above an element
            PageTree#split             | recount     |             | the nodes above an element
            PageTree#unlink            | move        |             | the nodes above an element
            PageTree#spread            | write       |             | the cells of a leaf
            PageTree#change            | reserve     |             | only into reserved memory
            PageBuilder#addBranches    | set         |             | the nodes above an element
            OpenEnd#write              | set         |             | an open end
            PageHashes#exchange        | flip        |             | a valid table finds
            RowEntries#shift           | move        |             | each slot names
            ElementWrites#put          | insertEntry | insertFirst | a map finds the key
            ElementWrites#put          | set         |             | a map finds the key
            Tails#resizeUnsaved        | reserve     |             | a value fits
            Tails#resize               | beforeShift |             | what an undo has not saved
            BoundedList#close          | erase       |             | a bounded list is zero
            StateWorkload#externals    | remove      | removeTwice | a handle belongs to one
            AbandonedCompanions#poll   | add         |             | each abandoned companion
            RequestTable#append        | link        |             | a chain leads
            RequestTable#addShort      | setLong     |             | a form outlives
            RequestTable#compact       | index       |             | a compacted table
            """)
    void aFaultBreaksAnInvariant(String caller, String method, @Nullable String replacement, String invariant)
            throws ReflectiveOperationException {
        // Invariants is loaded again too, so no other test sees what it remembers.
        FaultyClasses classes = new FaultyClasses("io.kay.", List.of(
                new Change("internal.row." + caller, method,
                        replacement == null ? "" : "internal.row.StateWorkload#" + replacement)));
        classes.setDefaultAssertionStatus(true); // Surefire enables assertions only for its own class loader
        Runnable workload = (Runnable) classes.loadClass(StateWorkload.class.getName()).getConstructor().newInstance();

        assertThatThrownBy(workload::run).isInstanceOf(AssertionError.class).hasMessageContaining(invariant);
    }
}
