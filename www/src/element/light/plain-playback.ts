// Replaces state/playback/plain.ts in the light script. Only the engine's runs play continuously.

export class PlainPlayback {}
