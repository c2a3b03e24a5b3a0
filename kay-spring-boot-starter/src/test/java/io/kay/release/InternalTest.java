package io.kay.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

/** What a guide offers, or an offered signature names, is never internal. */
class InternalTest {

    private static final Pattern IN_SIGNATURE = Pattern.compile("io/kay/[\\w/$]+");
    private static final Pattern IN_GUIDE = Pattern.compile("\\bio\\.kay(\\.[a-z]+)*\\.[A-Z]\\w+");

    private final List<String> leaks = new ArrayList<>();

    @Test
    void noOfferedSignatureNamesAnInternalType() {
        for (ClassModel type : PublicTypes.offered()) {
            String name = type.thisClass().asInternalName();
            if (!name.contains("__")) { // generated code
                type.fields()
                        .forEach(field -> check(name + "." + field.fieldName(), field, field.flags(),
                                field.fieldType()));
                type.methods()
                        .forEach(method -> check(name + "." + method.methodName(), method, method.flags(),
                                method.methodType()));
            }
        }

        assertThat(leaks).as("Mark the member as @Internal, or offer the type").isEmpty();
    }

    @Test
    void noGuideNamesAnInternalType() throws IOException {
        List<String> known = PublicTypes.all().stream().map(type -> type.thisClass().asInternalName()).toList();
        List<String> named = new ArrayList<>();
        try (Stream<Path> guides = Stream.concat(Stream.of(Path.of("../README.md")), Files.walk(Path.of("../docs")))) {
            for (Path guide : guides.filter(file -> file.toString().endsWith(".md")).toList()) {
                IN_GUIDE.matcher(Files.readString(guide))
                        .results()
                        .forEach(name -> named.add(name.group().replace('.', '/')));
            }
        }
        named.retainAll(known);

        assertThat(named).contains("io/kay/Actors").allMatch(PublicTypes::isOffered);
    }

    @Test
    void eachExceptionOfAMarkNamesAType() {
        assertThat(PublicTypes.offered()).map(type -> type.thisClass().asInternalName())
                .containsAll(PublicTypes.exceptions().toList())
                .contains("io/kay/route/ContextPropagator", "io/kay/dispatch/Dependencies",
                        "io/kay/spring/boot/actuate/endpoint/KayEndpoint")
                .doesNotContain("io/kay/cluster/consensus/RaftConsensus", "io/kay/internal/commit/Edits",
                        "io/kay/engine/Front", "io/kay/internal/lifecycle/LifeCycle",
                        "io/kay/cluster/HostEntry$Arrive");
    }

    private void check(String name, AttributedElement member, AccessFlags flags, Utf8Entry descriptor) {
        if ((flags.has(AccessFlag.PUBLIC) || flags.has(AccessFlag.PROTECTED)) && !flags.has(AccessFlag.SYNTHETIC)
                && !PublicTypes.isMarked(member)) {
            Utf8Entry signature =
                    member.findAttribute(Attributes.signature()).map(generic -> generic.signature()).orElse(descriptor);
            IN_SIGNATURE.matcher(signature)
                    .results()
                    .map(MatchResult::group)
                    .filter(type -> !PublicTypes.isOffered(type))
                    .forEach(type -> leaks.add(name + " names " + type));
        }
    }
}
