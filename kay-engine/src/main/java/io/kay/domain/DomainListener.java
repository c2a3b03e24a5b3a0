package io.kay.domain;

import io.kay.Id;
import io.kay.Message;
import io.kay.annotation.ActorTrait;

/**
 * Has all instances of an actor type told when the domains of pages are gone for good. An instance that keeps ids of pages
 * of browsers should have this trait, and forget the dead ones. Else it sends to them for ever.
 *
 * <p>In a cluster, the instances on all machines are told.
 */
@ActorTrait
public interface DomainListener {

    /**
     * Domains are gone. No message reaches an id that this {@linkplain #holds holds} any more. It comes after the last
     * message of these domains, and again if somebody still sends to a page that is gone.
     *
     * @param first the lowest number of the domains
     * @param last the highest number of the domains
     * @param from the first incarnation that is gone: a number is used again for other pages
     * @param before the next one that is not gone
     */
    record DomainGone(int first, int last, int from, int before) implements Message<DomainListener> {

        /**
         * {@return whether an id is dead, as its domain is one of these}
         *
         * @param id any id
         */
        public boolean holds(Id<?> id) {
            int domain = Id.domain(id.bits());
            int incarnation = Id.incarnation(id.bits());
            return domain >= first && domain <= last && incarnation >= from && incarnation < before;
        }
    }
}
