package io.kay.browser;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.Spawning;
import io.kay.internal.dispatch.ActorTraitDefinition;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;

/**
 * The actor types and traits of a page by number and class. The server says the numbers of those that it knows. Others get
 * free numbers, which mean something only in this page.
 */
final class PageTypes {

    private static final PageType[] NOBODY = {};

    private final PageAddress address;
    private final PageType[][] byNumber = new PageType[Id.MAX_TYPE + 1][];
    private final IdentityHashMap<Class<?>, Integer> numbers = new IdentityHashMap<>();
    private final IdentityHashMap<Class<?>, PageType> spawned = new IdentityHashMap<>();
    private final List<PageType> withAlarms = new ArrayList<>();
    /** By number. */
    private final boolean[] isTrait = new boolean[Id.MAX_TYPE + 1];
    private int free = Id.MAX_TYPE;

    PageTypes(PageProgram program, PageAddress address, MessageTypes messages, PageClock clock) {
        this.address = address;
        Arrays.fill(byNumber, NOBODY);
        PageObjects objects = new PageObjects();
        program.start().provide(objects);
        for (ActorTypeDefinition<?> definition : program.types()) {
            int number = number(definition.type());
            PageType type = new PageType(definition, address.firstId(number), messages, objects, clock);
            if (!definition.alarms().isEmpty()) {
                withAlarms.add(type);
            }
            byNumber[number] = new PageType[] {type};
            for (MessageCodec<?> codec : definition.handled()) {
                if (codec.kind() == MessageCodec.Kind.SPAWNING) {
                    spawned.put(codec.type(), type);
                }
            }
            for (Class<?> trait : definition.traits()) {
                int ofTrait = number(trait);
                isTrait[ofTrait] = true;
                byNumber[ofTrait] = Arrays.copyOf(byNumber[ofTrait], byNumber[ofTrait].length + 1);
                byNumber[ofTrait][byNumber[ofTrait].length - 1] = type;
            }
        }
        for (ActorTraitDefinition<?> trait : program.traits()) {
            isTrait[number(trait.type())] = true;
        }
    }

    private int number(Class<?> type) {
        return numbers.computeIfAbsent(type, unnumbered -> {
            Integer known = address.types().get(unnumbered.getName());
            if (known != null) {
                return known;
            }
            while (address.types().containsValue(free)) {
                free--;
            }
            return free--;
        });
    }

    List<PageType> withAlarms() {
        return withAlarms;
    }

    /** Whether an address belongs to this page, of this incarnation if it names one instance. */
    boolean isHere(long to) {
        return Id.domain(to) == Id.HERE || (Id.domain(to) == address.domain()
                && (Id.slot(to) == Id.ALL_SLOTS || Id.incarnation(to) == address.incarnation()));
    }

    /** Whether an address has the number of a trait. Only actors written in JavaScript have ids with such a number. */
    boolean isTrait(long to) {
        return isTrait[Id.type(to)];
    }

    /** The actor types of which an address means instances. */
    PageType[] at(long to) {
        return byNumber[Id.type(to)];
    }

    /** The type whose instance an id of this page names; null if it names many, or an actor written in JavaScript. */
    @Nullable
    PageType of(long id) {
        PageType[] found = at(id);
        return Id.slot(id) == Id.ALL_SLOTS || isTrait(id) || found.length == 0 ? null : found[0];
    }

    /** Whether an id names an instance of this page that has died. */
    boolean isGone(long id) {
        PageType type = isHere(id) ? of(id) : null;
        return type != null && type.instances().find(id) == PageInstances.NONE && !type.instances().isUnborn(id);
    }

    /** The type whose instances begin with a message. */
    PageType spawnedBy(Spawning<?> spawning, MessageType type) {
        PageType found = spawned.get(spawning.getClass());
        if (found == null) {
            throw new IllegalArgumentException(type.codec().name() + " spawns no actor of this page; the"
                    + " instances of a server begin there: send it a message that asks for one");
        }
        return found;
    }

    /** The address of all instances in this page. */
    <A> Id<A> all(Class<A> typeOrTrait) {
        Integer number = numbers.get(typeOrTrait);
        if (number == null) {
            throw new IllegalArgumentException(typeOrTrait.getName() + " does not live in pages; a page reaches single"
                    + " instances of the server, by ids that it was told");
        }
        return new Id<>(Id.bits(address.domain(), number, Id.ALL_SLOTS, 0));
    }
}
