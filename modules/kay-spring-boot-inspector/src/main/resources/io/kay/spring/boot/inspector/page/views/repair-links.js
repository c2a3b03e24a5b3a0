// The addresses of single failures.
import { linkTo } from "../address.js";

/** Numbers begin anew if a domain starts without its state, so only the time tells a panic from a later one.
 * @param {{domain?: number, number: number | string, time?: string, id?: string}} panic with the instance it stops */
export const linkToPanic = ({ domain, number, time, id }) =>
    linkTo(["repair"], { panic: `${domain}.${number}`, since: time, id });

/** @param {string} parked */
export const linkToParked = parked => linkTo(["repair"], { parked });

/** @param {string | undefined} id of the publisher @param {string | undefined} task */
export const linkToTask = (id, task) => linkTo(["repair"], { task, id });
