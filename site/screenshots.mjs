// Takes the manual's screenshots again, in about four minutes: node site/screenshots.mjs [console] [analytics]
// It needs Chromium, pngquant, and the packages that .ci/site installs. It runs its own node, so port 9092 must be free.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { launchChromium } from './chromium.mjs'

const PICTURE_BYTES_MAX = 70_000
// The home page's chart covers two minutes, and the burst at the producers' start should have left it.
const TRAFFIC_MS = 150_000

const root = join(import.meta.dirname, '..')
const home = mkdtempSync(join(tmpdir(), 'moldau-screenshots-'))
const processes = []

function start (command) {
  const env = { ...process.env, MOLDAU_BROKERS: '127.0.0.1:9092' }
  const child = spawn(join(root, 'moldau'), command.split(' '), { cwd: home, env, stdio: ['pipe', 'pipe', 'inherit'] })
  child.stdout.resume()
  processes.unshift(child)
  return child
}

async function stop (child) {
  child.stdin.destroy()
  if (child.kill()) await once(child, 'exit')
}

/** Returns the pattern's group as soon as the process has printed it. */
function printed (child, pattern) {
  return new Promise((resolve, reject) => {
    let output = ''
    child.stdout.on('data', chunk => {
      output += chunk
      if (pattern.test(output)) resolve(output.match(pattern)[1])
    })
    child.on('close', () => reject(new Error(`${child.spawnargs.join(' ')} has exited:\n${output}`)))
  })
}

/** A few orders have a negative total, as in the guide's example. */
function order (i) {
  const total = (i % 900 === 77 ? -1 : 1) * (990 + i * 7919 % 14_000) / 100
  const country = ['CZ', 'DE', 'FR', 'AT', 'PL', 'NL', 'IT'][i % 7]
  return `order-${10_000 + i}=${JSON.stringify({ country, payment: { total } })}\n`
}

/** Writes records at a rate that rises and falls, until the script ends. */
async function produce (topic, perSecond, waveSeconds) {
  await printed(start(`topic create ${topic} --partitions 3`), /created/i)
  const { stdin } = start(`produce ${topic} -f %k=%v\\n`)
  let count = 0
  setInterval(() => {
    const length = perSecond / 10 * (1 + Math.sin(Date.now() / 1000 / waveSeconds * 2 * Math.PI) / 3)
    if (stdin.writable) stdin.write(Array.from({ length }, () => order(count++)).join(''))
  }, 100).unref()
}

async function photograph (name, url, height, prepare) {
  const page = await browser.newPage({ viewport: { width: 1200, height }, colorScheme: 'light', reducedMotion: 'reduce' })
  page.setDefaultTimeout(90_000)
  await page.goto(url)
  await prepare(page)
  const picture = execFileSync('pngquant', ['--strip', '--nofs', '-'], { input: await page.screenshot() })
  if (picture.length > PICTURE_BYTES_MAX) throw new Error(`${name}.png has more than ${PICTURE_BYTES_MAX} bytes`)
  writeFileSync(join(root, `docs/images/${name}.png`), picture)
  await page.close()
}

const SCENES = {
  async console (address) {
    await Promise.all([produce('orders', 300, 70), produce('payments', 220, 47), produce('shipments', 120, 29)])
    const billing = start('consume orders -g billing')
    start('consume payments shipments -g reports')
    await photograph('console', `${address}/home`, 520, () => sleep(TRAFFIC_MS))
    await stop(billing)
    const search = new URLSearchParams({ topic: 'orders', where: 'payment.total < 0' })
    await photograph('console-records', `${address}/messages?${search}`, 680, async page => {
      await page.getByText(/\d+ found/).waitFor()
      await page.locator('#rows .tr:not(.th)').nth(1).click()
    })
    await photograph('console-group', `${address}/groups?group=billing`, 720, page => page.locator('[data-verdict]').waitFor())
  },

  async analytics () {
    const address = await printed(start('demo analytics --rate 20'), /dashboard is at +(\S+)\s/)
    await photograph('analytics', address, 840, async page => {
      // The demo first writes the past weeks of its second site, and is done when few records are in flight.
      await page.waitForFunction(() => /Counted\s*\d\d,\d+\s*In flight\s*\d\d?\s/.test(document.body.innerText), null, { polling: 1000 })
      await page.locator('#site').selectOption('hiking-journal.example')
      await page.locator('#period').selectOption('30d')
      await page.getByText('Visitors per day').waitFor()
    })
  }
}

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(SCENES)
let browser
try {
  if (!names.every(name => Object.hasOwn(SCENES, name))) throw new Error(`The scenes are: ${Object.keys(SCENES).join(', ')}`)
  execFileSync('pngquant', ['--version'])
  browser = await launchChromium()
  const address = await printed(start('server start --port 9092'), /Console +(http:\/\/[\d.:]+)/)
  for (const name of names) await SCENES[name](address)
} finally {
  await browser?.close()
  for (const child of processes) await stop(child)
  rmSync(home, { recursive: true })
}
