/** The side of subscriptions at the subscribers: fetching the feeds of domains, and handing their values out. */
@NullMarked
package io.kay.internal.link.subscriber;

import org.jspecify.annotations.NullMarked;
