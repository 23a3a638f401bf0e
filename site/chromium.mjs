import { spawnSync } from 'node:child_process'
import { chromium } from 'playwright-core'

/** Starts the Chromium on the PATH, which can then reach no other machine. */
export function launchChromium () {
  const executablePath = spawnSync('sh', ['-c', 'command -v chromium'], { encoding: 'utf8' }).stdout.trim()
  if (!executablePath) throw new Error('There is no chromium on the PATH.')
  return chromium.launch({
    executablePath,
    args: ['--disable-gpu', '--disable-lcd-text', '--font-render-hinting=none', '--no-proxy-server',
      '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1']
  })
}
