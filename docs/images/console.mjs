// Takes the README's screenshot of the web console: node docs/images/console.mjs
// It needs Chromium on the PATH, and playwright-core in the node_modules directory that MOLDAU_PLAYWRIGHT names, or
// where .ci/run installs it. It starts a node on the default ports with the demo's traffic, and stops both afterwards.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

const PICTURE_BYTES_MAX = 100_000
// The chart covers two minutes, and the demo begins with a burst that should have left it.
const TRAFFIC_MS = 140_000

const root = join(import.meta.dirname, '../..')
const picture = join(import.meta.dirname, 'console.png')
const modules = process.env.MOLDAU_PLAYWRIGHT ?? join(root, 'target/js/playwright-core/node_modules')
const { chromium } = createRequire(join(modules, 'index.js'))('playwright-core')
const home = mkdtempSync(join(tmpdir(), 'moldau-screenshot-'))
const processes = []

// Starts a moldau command, and waits until its output matches the pattern.
function start (pattern, ...words) {
  const child = spawn(join(root, 'moldau'), words, { cwd: home, stdio: ['ignore', 'pipe', 'inherit'] })
  processes.unshift(child)
  return new Promise((resolve, reject) => {
    let output = ''
    child.stdout.on('data', chunk => {
      output += chunk
      if (pattern.test(output)) resolve(output.match(pattern))
    })
    child.on('exit', () => reject(new Error(`moldau ${words.join(' ')} has exited:\n${output}`)))
  })
}

async function photograph (address) {
  const executablePath = execFileSync('which', ['chromium'], { encoding: 'utf8' }).trim()
  const browser = await chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-background-networking'] })
  try {
    const page = await browser.newPage({ viewport: { width: 1280, height: 560 }, colorScheme: 'light' })
    await page.goto(`${address}/home`)
    await sleep(TRAFFIC_MS)
    await page.screenshot({ path: picture })
  } finally {
    await browser.close()
  }
}

try {
  const [, address] = await start(/Console +(http:\/\/[\d.:]+)/, 'server', 'start')
  await start(/http:/, 'demo', 'analytics')
  await photograph(address)
  if (statSync(picture).size > PICTURE_BYTES_MAX) throw new Error(`${picture} exceeds ${PICTURE_BYTES_MAX} bytes`)
} finally {
  for (const child of processes) {
    if (child.kill()) await once(child, 'exit')
  }
  rmSync(home, { recursive: true })
}
