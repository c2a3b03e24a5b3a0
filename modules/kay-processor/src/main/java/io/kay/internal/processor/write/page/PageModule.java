package io.kay.internal.processor.write.page;

import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import javax.lang.model.element.TypeElement;

import io.kay.internal.processor.model.BrowserModel;
import io.kay.internal.processor.model.MessageModel;
import io.kay.internal.processor.model.Schemas;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** What pages need to know of one package: the files {@code market.js} and {@code market.d.ts}. */
final class PageModule {

    /** With this and the name of the package each file begins. */
    static final String HEADER = "// Written by kay-processor for package ";

    private final Mirrors mirrors;
    private final String packageName;
    private final PageMember members = new PageMember();
    private final PageKinds kinds;
    private final PageTypes types;

    PageModule(Mirrors mirrors, String packageName) {
        this.mirrors = mirrors;
        this.packageName = packageName;
        this.kinds = new PageKinds(mirrors);
        this.types = new PageTypes(mirrors, packageName, members);
    }

    /** Adds a message or question that pages send or receive. */
    void add(MessageModel message) {
        BrowserModel browser = message.browser().orElseThrow();
        String recipient = types.actor(mirrors.element(message.declaration().recipient().orElseThrow()));
        String record = types.record(message.shape());
        String content = browser.caller()
                .map(caller -> "Omit<" + record + ", " + PageKinds.quoted(caller.name()) + ">")
                .orElse(record);
        String arguments = quotedName(message.declaration().record())
                + ", 0x" + Long.toHexString(BrowserHash.of(mirrors, message, browser)) + "n, "
                + kinds.components(browser.sent());
        String options = options(message, browser);
        String value = message.answer()
                .map(answer -> "kay.question(" + arguments + ", " + kinds.of(answer) + options + ")")
                .orElse("kay.message(" + arguments + options + ")");
        String type = message.answer()
                .map(answer -> "kay.QuestionType<" + recipient + ", " + content + ", " + types.of(answer) + ">")
                .orElse("kay.MessageType<" + recipient + ", " + content + ">");
        members.at(record)
                .define(inner -> inner.equals("{}") ? value : "Object.assign(" + value + ", " + inner + ")",
                        inner -> inner.equals("{}") ? type : type + " & " + inner);
    }

    private static String options(MessageModel message, BrowserModel browser) {
        StringJoiner options = new StringJoiner(", ", ", { ", " }").setEmptyValue("");
        if (browser.serverIds()) {
            options.add("serverIds: true");
        }
        if (message.shape().isRecursive()) {
            options.add("recursive: true");
        }
        return options.toString();
    }

    /** Adds a record with which handlers may refuse the questions of pages. */
    void addRefusal(MessageModel refusal) {
        String record = types.record(refusal.shape());
        String value = "kay.refusal(" + quotedName(refusal.declaration().record()) + ", "
                + PageKinds.quoted(Schemas.declared(refusal.shape())) + ", " + kinds.of(refusal.shape()) + ")";
        String type = "kay.RefusalType<" + record + ">";
        members.at(record)
                .define(inner -> inner.equals("{}") ? value : "Object.assign(" + value + ", " + inner + ")",
                        inner -> inner.equals("{}") ? type : type + " & " + inner);
    }

    /** Lets pages address the instances of an actor type by key. */
    void addKey(TypeElement type, Shape key) {
        String path = types.actor(type);
        String function = "(key: " + types.of(key) + ") => kay.KeyAddress<" + path + ">";
        members.at(path + ".key").define(_ -> "kay.keyOf(" + quotedName(type) + ")", _ -> function);
    }

    /** Adds a trait of actors in pages. All its messages have been added. */
    void addTrait(TypeElement trait, List<MessageModel> messages) {
        String path = types.actor(trait);
        List<String> handlers = messages.stream()
                .map(message -> Names.decapitalized(message.declaration().record().getSimpleName().toString())
                        + handler(message))
                .toList();
        String handlersPath = types.handlers(path);
        members.at(handlersPath)
                .declare("interface " + Names.simpleName(handlersPath) + " " + PageTypes.body(handlers));
        String others = messages.stream()
                .filter(message -> !trait.equals(message.declaration().record().getEnclosingElement()))
                .map(message -> types.record(message.shape()))
                .map(name -> Names.simpleName(name) + ": " + name)
                .collect(Collectors.joining(", "));
        String end = others.isEmpty() ? ")" : ", () => ({ " + others + " }))";
        String type = "kay.Trait<" + path + ", " + handlersPath + ">";
        members.at(path)
                .define(inner -> "kay.trait(" + quotedName(trait) + ", " + inner
                        + end,
                        inner -> inner.equals("{}") ? type : type + " & " + inner);
    }

    /** The name as {@code Class.getName} gives it. */
    private String quotedName(TypeElement type) {
        return PageKinds.quoted(Names.stored(type));
    }

    private String handler(MessageModel message) {
        String content = types.record(message.shape());
        return message.answer()
                .map(answer -> "(question: " + content + "): kay.Answer<" + types.of(answer) + ">;")
                .orElse("(message: " + content + "): void;");
    }

    /** The file of JavaScript. */
    String script() {
        return header() + "import * as kay from './schema.js';\n"
                + (kinds.definitions().isEmpty() ? "" : "\n" + kinds.definitions()) + members.script();
    }

    /** The file with the types of {@link #script}. */
    String declarations() {
        return header() + "import type * as kay from './kay.js';\n" + members.declarations();
    }

    private String header() {
        return HEADER + packageName + ". Changes are overwritten.\n";
    }
}
