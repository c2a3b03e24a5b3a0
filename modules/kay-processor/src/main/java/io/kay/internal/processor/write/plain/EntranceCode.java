package io.kay.internal.processor.write.plain;

import javax.lang.model.element.ExecutableElement;

import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.model.PlainModel;
import io.kay.internal.processor.read.Notices;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** The further handlers of a plain class's public method. Each only leads to the one that {@link PlainWriter} writes. */
record EntranceCode(Mirrors mirrors, PlainModel actor, ExecutableElement call) {

    private boolean answersLater() {
        return mirrors.has(call, Names.ANSWERS_LATER);
    }

    String members() {
        return (answersLater() ? withHandle() : "") + new Notices(mirrors, actor.members()).takenBy(call)
                .map(notice -> ofNotice(notice.getQualifiedName()))
                .orElse("");
    }

    private String withHandle() {
        TypeName result = actor.result(call);
        return """

                @io.kay.annotation.Receive
                void #handler(#record message, io.kay.Answer<#answer> answer, io.kay.World world) {
                    var late = new io.kay.internal.dispatch.plain.LateCall<#answer>(world, answer, #blank);
                    try {
                        late.returned(#handler(message, world));
                    } finally {
                        late.end();
                    }
                }
                """.replace("#handler", Names.WRAPPER + call.getSimpleName())
                .replace("#record", PlainModel.record(call))
                .replace("#answer", result.box().toString())
                .replace("#blank", CallCode.blank(result));
    }

    /** Nobody waits for the answer to a notice, so only a {@code Fate} counts. */
    private String ofNotice(CharSequence notice) {
        boolean mayDie = actor.result(call).equals(Names.FATE);
        return """

                @io.kay.annotation.Receive #result #handler(#notice notice, io.kay.World world) {
                    #return#handler(new #record(notice), #handle, world);
                }
                """.replace("#result", mayDie ? "io.kay.Fate" : "void")
                .replace("#return", mayDie ? "return " : "")
                .replace("#handler", Names.WRAPPER + call.getSimpleName())
                .replace("#notice", notice)
                .replace("#record", PlainModel.record(call))
                .replace("#handle, ", mayDie
                        || answersLater() ? "io.kay.internal.message.AnswerHandles.unasked(), " : "");
    }
}
