/** The types of the API's routes. A route is named by its method and path, such as `GET nodes/{node}/time`. */

import type { ApiRequest, Method, Params } from './http';
import type { Routes } from './routes.generated';

/** The `data` of a route's response. */
export type Reply<R extends keyof Routes> = Routes[R]['reply'];

/** One element of a list. */
export type ElementOf<List> = List extends (infer Element)[] ? Element : never;

/** One element of the list that a route returns. */
export type ItemOf<R extends keyof Routes> = ElementOf<Reply<R>>;

type Placeholder<R> = R extends `${string}{${infer Name}}${infer Rest}` ? Name | Placeholder<Rest> : never;

/** A form has every value as text, and may be incomplete. Only the parameters in the path are therefore required. */
type Arguments<R extends keyof Routes> = Record<Placeholder<R>, string | number> & {
  [Name in keyof Routes[R]['params']]?: Routes[R]['params'][Name] | string | string[];
};

/** Builds a request whose route and parameter names the compiler checks. */
export function requestTo<R extends keyof Routes>(route: R, values: Arguments<R>): ApiRequest {
  const [method, template] = route.split(' ') as [Method, string];
  const params = { ...values } as Params;
  const path = template.replace(/\{(.+?)\}/g, (_, name: string) => {
    const value = params[name] ?? '';
    delete params[name];
    return encodeURIComponent(String(value));
  });
  return { method, path, params };
}
