/** The content security policy admits only those `<style>` elements that have this nonce. */
export const styleNonce: string = document.querySelector<HTMLMetaElement>('meta[property=csp-nonce]')?.nonce ?? '';
