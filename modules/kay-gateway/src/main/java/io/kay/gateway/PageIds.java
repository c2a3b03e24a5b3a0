package io.kay.gateway;

import io.kay.Id;
import io.kay.internal.link.guest.Guest;
import io.kay.internal.message.BrowserIds;
import io.kay.internal.route.OtherDomains;

/**
 * Decides which ids one page may send. It names its own actors, and instances of servers, but neither other pages nor many
 * instances at once. An id that it must not name is refused, but no violation: it may have learnt it honestly.
 */
record PageIds(PageTypes types, Guest page) implements BrowserIds {

    @Override
    public void ofPage(long id, Class<?> type, String component) {
        require(id == 0 || isOfPage(id, type));
    }

    @Override
    public void ofServer(long id, Class<?> type, String component) {
        require(id == 0 || isOfServer(id, type));
    }

    @Override
    public void ofPageOrServer(long id, Class<?> type, String component) {
        require(id == 0 || isOfPage(id, type) || isOfServer(id, type));
    }

    private boolean isOfPage(long id, Class<?> type) {
        return page.owns(id) && types.livesInPages(id, type);
    }

    private boolean isOfServer(long id, Class<?> type) {
        return Id.domain(id) < OtherDomains.FIRST_GUEST && Id.slot(id) != Id.ALL_SLOTS && Id.version(id) != 0
                && types.livesOnServers(id, type);
    }

    private static void require(boolean allowed) {
        if (!allowed) {
            throw new PageRefusedException(PageRefusal.FOREIGN_ID);
        }
    }
}
