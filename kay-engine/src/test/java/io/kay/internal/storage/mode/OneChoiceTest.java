package io.kay.internal.storage.mode;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.implement;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.fixtures.Slow;
import io.kay.internal.commit.Commits;
import io.kay.internal.door.Durability;
import io.kay.internal.door.OutputGate;

/**
 * {@code Assembly} chooses one {@link Durability}, and no other class asks which. If a rule fails, give the interface a
 * method that does what the asking class would do with the answer.
 */
@Slow
class OneChoiceTest {

    private static final JavaClasses CLASSES = new ClassFileImporter().importPath("target/classes");

    /** The classes outside this package that use a member of a class, by the names of their files. */
    private static Set<String> usersOf(String owner, String member) {
        Predicate<JavaAccess<?>> isOfMember =
                access -> access.getTargetOwner().getName().equals(owner) && access.getName().equals(member);
        return CLASSES.stream()
                .filter(type -> !type.getPackageName().equals("io.kay.internal.storage.mode"))
                .filter(type -> type.getAccessesFromSelf().stream().anyMatch(isOfMember))
                .map(OneChoiceTest::fileOf)
                .filter(name -> !owner.endsWith("." + name))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String fileOf(JavaClass type) {
        return type.getEnclosingClass().map(OneChoiceTest::fileOf).orElse(type.getSimpleName());
    }

    /** {@code Restore} takes the snapshot after the replay of a journal, unless commits do. */
    @Test
    void onlyTheAssemblyNamesAnImplementation() {
        noClasses().that()
                .resideOutsideOfPackage("io.kay.internal.storage.mode")
                .and()
                .haveNameNotMatching("io\\.kay\\.engine\\.(Assembly|Restore)")
                .should()
                .dependOnClassesThat(implement(Durability.class))
                .check(CLASSES);
    }

    @Test
    void onlyTheAssemblyReadsTheSettingThatChooses() {
        Set<String> readers = usersOf("io.kay.engine.Settings", "commits");
        readers.remove("Launcher"); // it makes them

        assertThat(readers).containsExactly("Assembly");
    }

    /** A new one needs a reason here: it must be a question about one input or output, not about the mode. */
    @Test
    void theChosenObjectAnswersOnlyTheseQuestionsByYesOrNo() {
        List<String> questions = Arrays.stream(Durability.class.getDeclaredMethods())
                .filter(method -> method.getReturnType() == boolean.class)
                .map(method -> method.getName())
                .toList();

        assertThat(questions).containsExactlyInAnyOrder("allowsPlainSend", "maySpinForAnswer", "mayConfirm",
                "handsAnswersOver");
        assertThat(Stream.of(Commits.class, OutputGate.class).flatMap(type -> Arrays.stream(type.getMethods())))
                .noneMatch(method -> method.getName().equals("isOn"));
    }

    /** Each of these tells something about the mode, so it serves only those whose question it is. */
    @ParameterizedTest
    @CsvSource(delimiter = '|',
            textBlock = """
                    # The inlined path of a send
                    io.kay.internal.door.Durability | allowsPlainSend  | Ingress
                    # Whether one output passes the gate
                    io.kay.internal.door.Durability | commitForAnswer  | Results
                    io.kay.internal.door.Durability | commitForPages   | GatedInbox Feeds
                    io.kay.internal.door.Durability | commitForWork    | BlockingTasks
                    io.kay.internal.door.Durability | maySpinForAnswer | AnswerWait
                    # Whether handlers see recorded time, as they do in each mode while a journal is replayed
                    io.kay.internal.timer.Ticks     | isRecorded       | HandlerTimers Partition PartitionTime RecordedTimes Timers Uuids
                    # Where instances live, which is a question of routing
                    io.kay.internal.route.Registry  | holdsInstances   | Arrivals Entry GuestHost Inspection NamedTimers
                    """)
    void aNarrowerQuestionIsAskedByNoOthers(String owner, String member, String askers) {
        assertThat(usersOf(owner, member)).isNotEmpty().isSubsetOf(askers.split(" "));
    }
}
