// Serves target/site on a free port of this machine: node site/serve.mjs
import { once } from 'node:events'
import { createServer } from 'node:http'
import { join } from 'node:path'
import sirv from 'sirv'

export const SITE = join(import.meta.dirname, '../target/site')
// GitHub Pages serves a site below the repository's name, where a link that begins with a slash is dead.
const PREFIX = '/moldau'

export async function serve () {
  const files = sirv(SITE, { dev: true })
  const server = createServer((request, response) => {
    if (!request.url.startsWith(`${PREFIX}/`)) return response.writeHead(404).end()
    request.url = request.url.slice(PREFIX.length)
    files(request, response)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { server, address: `http://127.0.0.1:${server.address().port}${PREFIX}/` }
}

if (process.argv[1] === import.meta.filename) console.log(`site: open ${(await serve()).address}, and stop with Ctrl-C`)
