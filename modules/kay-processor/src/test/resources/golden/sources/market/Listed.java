package market;

import io.kay.annotation.ActorTrait;

/** The authority of a board counts for the messages of this trait. */
@ActorTrait
interface Listed {}
