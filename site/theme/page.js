// The conveniences of a page. Its text and its navigation work without them.
const COPIED_MS = 1500

function addCopyButton (block) {
  const button = block.appendChild(document.createElement('button'))
  button.textContent = 'Copy'
  button.addEventListener('click', async () => {
    const text = block.querySelector('code').textContent.trimEnd()
    button.textContent = await navigator.clipboard.writeText(text).then(() => 'Copied', () => 'Not copied')
    setTimeout(() => { button.textContent = 'Copy' }, COPIED_MS)
  })
}

function markCurrentSection () {
  const links = [...document.querySelectorAll('.outline a')]
  const topOf = link => document.getElementById(link.getAttribute('href').slice(1)).getBoundingClientRect().top
  const current = links.findLast(link => topOf(link) < innerHeight / 5)
  for (const link of links) link.ariaCurrent = link === current ? 'location' : null
}

function revealCurrentPage () {
  const entry = menu.querySelector('[aria-current]')
  if (entry?.offsetTop > menu.clientHeight * 0.8) menu.scrollTop = entry.offsetTop - menu.clientHeight / 2
}

const menu = document.getElementById('Navigation')
menu.addEventListener('toggle', revealCurrentPage)
revealCurrentPage()
addEventListener('scroll', markCurrentSection, { passive: true })
// Browsers offer the clipboard only over HTTPS and on localhost.
if (navigator.clipboard) document.querySelectorAll('.code').forEach(addCopyButton)
