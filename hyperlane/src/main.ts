#!/usr/bin/env node
import { reasonOf } from "./errors.ts";
import { program } from "./program.ts";

try {
  await program.parseAsync();
} catch (error) {
  console.error(`error: ${reasonOf(error)}`);
  process.exitCode = 1;
}
