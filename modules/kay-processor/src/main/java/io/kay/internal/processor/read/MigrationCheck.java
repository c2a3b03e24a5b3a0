package io.kay.internal.processor.read;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import io.kay.internal.processor.model.PlainModel;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;

/** Reports a {@code @Migration} that could not run, or not in a defined order. */
record MigrationCheck(Mirrors mirrors, Diagnostics diagnostics, Sources sources) {

    /** Looks at any class. One that is no actor type may be the superclass of a plain one. */
    void checkPlacement(TypeElement type) {
        boolean isActor = mirrors.has(type, Names.ACTOR_TYPE);
        boolean fits = isActor ? mirrors.isPlain(type)
                : type.getKind() == ElementKind.CLASS && type.getModifiers().contains(Modifier.ABSTRACT);
        for (TypeElement declaring : isActor ? mirrors.hierarchy(type) : List.of(type)) {
            for (ExecutableElement method : ElementFilter.methodsIn(declaring.getEnclosedElements())) {
                if (!fits && mirrors.has(method, Names.MIGRATION)) {
                    report(method, type, "a migration must be a method of a plain actor class, or of its abstract"
                            + " superclass; move it there, or turn the accessors into fields");
                }
            }
        }
    }

    void check(PlainModel actor) {
        Migrations migrations = new Migrations(mirrors, actor.members());
        Map<String, TypeMirror> returned = new HashMap<>();
        ExecutableElement previous = null;
        for (ExecutableElement method : migrations.all()) {
            report(method, actor.type(), mistake(method, actor, migrations));
            int number = migrations.number(method);
            if (previous == null ? number < 1 : number != migrations.number(previous) + 1) {
                report(method, actor.type(),
                        "the migrations of a class count from 1 without gaps, so that a missing one"
                                + " is noticed; change " + number + " to "
                                + (previous == null ? 1 : migrations.number(previous) + 1));
            }
            previous = method;
            for (VariableElement parameter : method.getParameters()) {
                TypeMirror given = returned.get(parameter.getSimpleName().toString());
                if (given != null && !mirrors.types().isSameType(given, parameter.asType())) {
                    report(method, actor.type(), "an earlier migration returns " + parameter.getSimpleName() + " as "
                            + mirrors.display(given) + "; give the parameter that type");
                }
            }
            if (returnsRecord(method)) {
                mirrors.element(method.getReturnType())
                        .getRecordComponents()
                        .forEach(part -> returned.put(part.getSimpleName().toString(), part.asType()));
            }
        }
    }

    private boolean returnsRecord(ExecutableElement method) {
        return method.getReturnType().getKind() == TypeKind.DECLARED
                && mirrors.isRecord(mirrors.element(method.getReturnType()));
    }

    private String mistake(ExecutableElement method, PlainModel actor, Migrations migrations) {
        Members members = actor.members();
        for (Modifier modifier : List.of(Modifier.PUBLIC, Modifier.PRIVATE, Modifier.STATIC)) {
            if (method.getModifiers().contains(modifier)) {
                return "a migration cannot be " + modifier + "; remove " + modifier;
            }
        }
        boolean isVoid = method.getReturnType().getKind() == TypeKind.VOID;
        if (members.isHandler(method) || mirrors.has(method, Names.ON_ALARM)) {
            return "a migration cannot be a handler too; write two methods";
        } else if (!members.canOverride(method)) {
            return "generated code cannot reach it; make an inherited migration protected, and none of its types private";
        } else if (!method.getTypeParameters().isEmpty() || !method.getThrownTypes().isEmpty()) {
            return "a migration has no type parameters and no throws clause; remove them";
        } else if (migrations.all().stream().filter(each -> each.getSimpleName().equals(method.getSimpleName())).count()
                > 1) {
            return "another migration has this name, which is stored; rename the newer one";
        } else if (method.getParameters().stream().anyMatch(each -> mirrors.is(each.asType(), Names.WORLD))) {
            return "the parameters of a migration are stored fields; declare a field: private World world";
        } else if (migrations.isOnline(method)) {
            return method.getParameters().isEmpty() && (isVoid || actor.result(method).equals(Names.FATE)) ? ""
                    : "an online migration has no parameters, and returns void or Fate; keep the fields that it reads"
                            + " until it has finished";
        }
        return isVoid || returnsRecord(method) ? ""
                : "a migration returns void, or a record for later migrations; to return a Fate, add online = true";
    }

    private void report(ExecutableElement method, TypeElement type, String mistake) {
        if (!mistake.isEmpty()) {
            diagnostics.error(sources.reportable(method, type), Members.path(method) + ": " + mistake);
        }
    }
}
