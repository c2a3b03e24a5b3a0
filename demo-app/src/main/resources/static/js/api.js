/** An answer that is not a success; `status` is 0 if there was none at all. */
export class ApiError extends Error {

    constructor(status, detail) {
        super(detail);
        this.status = status;
    }
}

/** The fingerprint of the map that this page has loaded. */
let map = null;

/** The city may have been started again with another map. The page then begins anew, and uses no answer until then. */
async function requireSameMap(response) {
    const answered = response.headers.get('City-Map');
    map ??= answered;
    if (answered !== null && answered !== map) {
        location.reload();
        await new Promise(() => {});
    }
}

async function call(path, options) {
    let response;
    try {
        response = await fetch(path, options);
    } catch {
        throw new ApiError(0, 'The city does not answer.');
    }
    await requireSameMap(response);
    if (!response.ok) {
        const problem = await response.json().catch(() => ({}));
        throw new ApiError(response.status, problem.detail ?? `The city answered with status ${response.status}.`);
    }
    return response;
}

export async function cityMap() {
    return (await call('api/map')).json();
}

export async function statistics() {
    return (await call('api/statistics')).json();
}

/** The districts from west to east, with the machines that own them. */
export async function districts() {
    return (await call('api/districts')).json();
}

/** The conservation law over all machines. */
export async function conservation() {
    return (await call('api/conservation')).json();
}

export async function car(id) {
    return (await call(`api/cars/${id}`)).json();
}

/** The states of a car, ten times a second. */
export function follow(id) {
    return new EventSource(`api/cars/${id}/events`);
}

/** Makes a handler of a car throw. */
export async function crash(id) {
    await call(`api/cars/${id}/crash`, {method: 'POST'});
}

export async function remove(id) {
    await call(`api/cars/${id}`, {method: 'DELETE'});
}

export async function spawn(count) {
    return (await call(`api/cars?count=${count}`, {method: 'POST'})).json();
}

/** The id of the car nearest to a point of the map, or null. */
export async function nearest(x, y, radius) {
    const response = await call(`api/nearest?x=${x}&y=${y}&radius=${radius}`);
    return response.status === 204 ? null : (await response.json()).id;
}

/** Cars in a rectangle of the map. The tick is not needed here; all numbers are little-endian, as in any browser. */
export async function frame({west, south, east, north}, limit) {
    const response = await call(`api/frame?west=${west}&south=${south}&east=${east}&north=${north}&limit=${limit}`);
    const numbers = new Uint32Array(await response.arrayBuffer());
    return {oneIn: numbers[2], places: [numbers.subarray(4)]};
}

/** The actors of the server that this page talks to. */
export async function actors() {
    return (await call('api/actors')).json();
}

/**
 * The panics that are not resolved, those of this machine first. Each has the `path` below which kay answers about its
 * domain, and the name of its `machine` if that is another one.
 */
export async function panics() {
    const {panics: own, elsewhere} = await (await call('actuator/kay/panics')).json();
    return [
        ...own.map(panic => ({...panic, path: 'actuator/kay', machine: ''})),
        ...(elsewhere?.domains ?? []).flatMap(({domain, machine, panics: others}) =>
            others.map(panic => ({...panic, path: `actuator/kay/cluster/domains/${domain}`, machine}))),
    ];
}

/** The actor types in the domain of a panic, with their counters. */
export async function types({path}) {
    return (await (await call(path)).json()).types;
}

export async function evidence({path, number}) {
    return (await call(`${path}/panics/${number}`)).json();
}

/** Resolves a panic and resumes. */
export async function resolve({path, number}, action) {
    await call(`${path}/panics/${number}`,
        {method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify({action})});
}

/** How many messages are kept for instances that stand still in the partition of a panic. */
export async function setAside({path, type, partition}) {
    return (await (await call(`${path}/types/${type}/partitions/${partition}/queue?messages=0`)).json()).user.setAside;
}

/** How the values of a numeric field are spread over all instances. */
export async function spread(type, field, buckets) {
    return (await call(`actuator/kay/types/${type}/statistics/${field}?buckets=${buckets}&seconds=60`)).json();
}

/** The instances with the highest values of a field. */
export async function highest(type, field, count) {
    return (await (await call(`actuator/kay/types/${type}/top/${field}?k=${count}&seconds=60`)).json()).instances;
}
